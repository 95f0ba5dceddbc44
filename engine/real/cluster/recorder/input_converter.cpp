#include "engine/real/cluster/recorder/input_converter.h"

#include "engine/real/cluster/mirror/cluster_mirror.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::cluster {

namespace {

template <class Made>
bool replaceByEncoding(Bytes& bytes, const Made& made)
{
    if (made) {
        bytes.clear();
        (*made)->encode(bytes);
    }
    return made.has_value();
}

} // namespace

InputConverter::InputConverter(const FlightHead& head, const node::Protocol& protocol,
                               node::SetupPtr setup)
    : m_head(&head)
    , m_protocol(&protocol)
    , m_setup(std::move(setup))
{
    const auto today = FlightLayout::of(protocol, *m_setup);
    for (const auto member : {&FlightLayout::state, &FlightLayout::disk, &FlightLayout::message,
                              &FlightLayout::request, &FlightLayout::write}) {
        if (!haveSameEncoding(*(head.layout.*member), *(today.*member))) {
            m_changed.*member = head.layout.*member;
        }
    }
}

bool InputConverter::convert(mirror::Input& input) const
{
    if (auto* recorded = std::get_if<mirror::InputRecorded>(&input.what)) {
        return convert(recorded->entry.what);
    }
    if (auto* joined = std::get_if<mirror::NodeJoined>(&input.what)) {
        return convert(joined->checkpoint, input.node);
    }
    auto* part = std::get_if<mirror::PartBegan>(&input.what);
    const auto convertMember = [&](mirror::MemberImage& member) {
        return !member.checkpoint || convert(*member.checkpoint, member.node);
    };
    const auto convertRequest = [&](mirror::OpenRequest& request) {
        return convertPayload(request.body, node::PayloadRole::Request, m_changed.request);
    };
    return part == nullptr
        || (std::ranges::all_of(part->members, convertMember)
            && std::ranges::all_of(part->requests, convertRequest));
}

bool InputConverter::convert(Input& input) const
{
    if (auto* booted = std::get_if<Booted>(&input)) {
        return convertDisk(booted->disk);
    }
    if (auto* fired = std::get_if<TimerFired>(&input)) {
        return convertTimer(fired->kind);
    }
    // The input is not const, so neither are its parts.
    if (const auto* message = deliveryIn(input)) {
        return convertPayload(const_cast<Bytes&>(message->body), node::PayloadRole::Message,
                              m_changed.message);
    }
    const auto* request = mirror::requestIn(input);
    return request == nullptr
        || convertPayload(const_cast<Bytes&>(request->body), node::PayloadRole::Request,
                          m_changed.request);
}

bool InputConverter::convert(Checkpoint& checkpoint, NodeId node) const
{
    const auto convertWrite = [&](PendingWrite& write) {
        return convertPayload(write.record, node::PayloadRole::Write, m_changed.write);
    };
    return m_setup->member(node) == nullptr // the mirror ignores such a checkpoint
        || (convertState(checkpoint.state, node) && convertDisk(checkpoint.disk)
            && std::ranges::all_of(checkpoint.unsynced, convertWrite)
            && std::ranges::all_of(checkpoint.alarms,
                                   [&](ArmedTimer& timer) { return convertTimer(timer.kind); }));
}

bool InputConverter::convertState(Bytes& bytes, NodeId node) const
{
    // Also a state with an unchanged layout may lack its last fields. Decoding it as a value is the
    // last resort, because a value takes several times as much memory.
    if (bytes.empty()
        || (!m_changed.state && mirror::decodeNode(*m_protocol, node, m_setup, bytes))) {
        return true;
    }
    const auto state = m_head->decodeRecord(m_head->layout.state, bytes);
    return state && replaceByEncoding(bytes, m_protocol->restoreNode(node, m_setup, *state));
}

bool InputConverter::convertDisk(Bytes& bytes) const
{
    if (bytes.empty() || !m_changed.disk) {
        return true;
    }
    const auto disk = describe::decodeValue(m_changed.disk, bytes);
    return disk && replaceByEncoding(bytes, m_protocol->restoreDisk(*disk));
}

bool InputConverter::convertPayload(Bytes& bytes, node::PayloadRole role,
                                    const describe::ShapePtr& stored) const
{
    if (!stored) {
        return true;
    }
    const auto payload = describe::decodeValue(stored, bytes);
    return payload && replaceByEncoding(bytes, m_protocol->payload(role, *payload));
}

bool InputConverter::convertTimer(std::uint16_t& kind) const
{
    const auto& stored = m_head->layout.timer->enumerators;
    const auto& today = m_protocol->card().timers;
    const auto found =
        kind < stored.size() ? std::ranges::find(today, stored[kind].name) : today.end();
    if (found != today.end()) {
        kind = static_cast<std::uint16_t>(found - today.begin());
    }
    return found != today.end();
}

} // namespace lightcone::real::cluster
