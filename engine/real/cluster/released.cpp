#include "engine/real/cluster/released.h"

#include "engine/core/hash.h"
#include "engine/describe/codec.h"
#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/node/releases.h"
#include "engine/real/cluster/source/live_plan.h"
#include "engine/real/cluster/wire/messages.h"

#include <algorithm>
#include <string_view>

namespace lightcone::real::cluster {

namespace {

constexpr std::uint32_t adjustingWire = 3;
constexpr std::uint32_t deadlineWire = 4;
constexpr std::uint32_t admissionWire = 5;

/// A protocol as it was in an earlier release. Later releases only append parameters, state fields
/// and enum values, so the old ones are a prefix of the current ones.
struct ReleasedProtocol
{
    std::string_view id;
    std::uint32_t behaviour;
    std::uint32_t parameters;
    std::string_view lastField; ///< the last field of the state in that release
    /// The newest wire version of that release. All releases up to 0.5 use the default.
    std::uint32_t wire = adjustingWire;

    /// Release 0.6 introduced both wire version 4 and the parameter `release`, which is encoded
    /// after the first `parameters` parameters.
    [[nodiscard]] bool hasReleaseParameter() const { return wire >= deadlineWire; }
};
constexpr ReleasedProtocol releasedProtocols[] = {
    // Release 0.2
    {"load_balancer", 1, 43, "operated"},
    {"partitioning", 4, 21, "leaseUntil"},
    {"paxos", 7, 24, "readKey"},
    {"raft", 6, 17, "newestRead"},
    {"replication", 6, 27, "callers"},
    {"saga", 1, 11, "accepted"},
    {"two_phase_commit", 3, 15, "forgettable"},
    // The protocols that changed in release 0.3
    {"load_balancer", 2, 45, "operated"},
    {"paxos", 9, 27, "leaderless"},
    {"raft", 8, 19, "feeds"},
    {"replication", 8, 31, "feeds"},
    // The protocols that changed in release 0.4
    {"load_balancer", 3, 46, "operated"},
    {"partitioning", 5, 22, "leaseUntil"},
    {"replication", 11, 34, "unacknowledged"},
    // The protocols that changed in release 0.5
    {"partitioning", 6, 24, "averages"},
    {"paxos", 10, 27, "leaderless"},
    {"raft", 9, 20, "feeds"},
    {"replication", 14, 37, "untoldViews"},
    {"saga", 2, 13, "accepted"},
    {"two_phase_commit", 4, 17, "forgettable"},
    // Release 0.6. The parameter `release` is not counted, because it is only encoded if it is set.
    {"load_balancer", 4, 46, "openLimit", deadlineWire},
    {"partitioning", 7, 24, "probes", deadlineWire},
    {"paxos", 11, 27, "waiting", deadlineWire},
    {"raft", 10, 20, "pace", deadlineWire},
    {"replication", 16, 37, "congestedAt", deadlineWire},
    {"saga", 3, 13, "repeats", deadlineWire},
    {"two_phase_commit", 5, 17, "repeats", deadlineWire},
    // Release 0.7
    {"load_balancer", 5, 46, "probedAt", admissionWire},
    {"partitioning", 8, 24, "probes", admissionWire},
    {"paxos", 12, 27, "lateSince", admissionWire},
    {"raft", 11, 20, "pace", admissionWire},
    {"replication", 17, 37, "readmitted", admissionWire},
    {"saga", 4, 13, "repeats", admissionWire},
    {"two_phase_commit", 6, 17, "distant", admissionWire},
};

using Undo = node::StepChange::Undo;

/// Returns the changes since that release which affect the protocol's steps under these parameters.
std::vector<node::StepChange> changesAfter(const node::Card& card, const ReleasedProtocol& released,
                                           const describe::Value& parameters)
{
    auto changes = node::stepChangesOf(card);
    std::erase_if(changes, [&](const node::StepChange& change) {
        const auto under = describe::parseFields(parameters, change.when);
        return change.behaviour <= released.behaviour || (under && *under != parameters);
    });
    return changes;
}

/// Returns the newest release with the same behaviour as `released`, or an empty string if this
/// build still has that behaviour.
std::string_view newestReleaseLike(const node::Card& card, const ReleasedProtocol& released)
{
    const auto changes = node::stepChangesOf(card);
    const auto next =
        std::ranges::find(changes, released.behaviour + 1, &node::StepChange::behaviour);
    return next == changes.end()
        ? std::string_view()
        : *std::prev(std::ranges::find(node::knownReleases(), next->release));
}

/// Returns the parameters with which this build replays the steps of an earlier release. Parameters
/// that the release already had keep their values. Newer parameters get the defaults that match the
/// release's behaviour.
ReplayParameters repetitionOfRelease(const node::Card& card, const ReleasedProtocol& released,
                                     const describe::Value& parameters)
{
    const auto changes = changesAfter(card, released, parameters);
    if (changes.empty()) {
        return {parameters};
    }
    auto release = newestReleaseLike(card, released);
    // The node may itself have been configured to behave like an even earlier release.
    if (released.hasReleaseParameter()) {
        const auto all = node::knownReleases();
        release = *std::min(
            std::ranges::find(all, release),
            std::ranges::find(all,
                              std::string_view(parameters.find(node::releaseParameter)->asText())));
    }
    const auto& fields = parameters.shape()->fields;
    auto values = parameters.children();
    for (auto i = released.parameters; i < values.size(); ++i) {
        const auto& parameter =
            *std::ranges::find(card.parameters, fields[i].name, &node::ParameterCard::name);
        values[i] = parameter.name == node::releaseParameter
            ? describe::Value::text(values[i].shape(), std::string(release))
            : node::defaultIn(card, parameter, release);
    }
    return {describe::Value::list(parameters.shape(), std::move(values)),
            !std::ranges::contains(changes, Undo::Impossible, &node::StepChange::undo)};
}

/// Returns how many parameters are encoded. The parameter `release` is omitted if it is last and
/// empty, so that explorers of release 0.5 can read the other parameters.
std::size_t encodedCount(const node::Card& card, const describe::Value& parameters)
{
    const auto& values = parameters.children();
    const bool endsEmpty = node::hasReleases(card)
        && parameters.shape()->fields.back().name == node::releaseParameter
        && values.back().asText().empty();
    return values.size() - (endsEmpty ? 1 : 0);
}

describe::ShapePtr stateInRelease(const node::Card& card, const ReleasedProtocol& released)
{
    auto shape = std::make_shared<describe::Shape>(*card.state);
    if (const auto last = shape->fieldIndex(released.lastField)) {
        shape->fields.resize(*last + 1);
    }
    return shape;
}

/// Returns the fingerprint that nodes of that release announce. It can be computed from the current
/// types, because a test ensures that the released types do not change.
std::uint64_t shapesInRelease(node::Card card, const ReleasedProtocol& released)
{
    card.behaviour = released.behaviour;
    card.state = stateInRelease(card, released);
    Hasher hasher;
    hasher.add(card.id);
    for (const auto& shape : {card.state, card.message, card.request, card.reply, card.write}) {
        hasher.add(describe::fingerprint(*shape));
    }
    if (card.behaviour != node::Card{}.behaviour) {
        hasher.add(std::uint64_t{card.behaviour});
    }
    return hasher.value();
}

/// Returns the release whose nodes announce this fingerprint, or nullptr if there is none.
const ReleasedProtocol* releasedOf(const node::Card& card, std::uint64_t shapes)
{
    const auto* found = std::ranges::find_if(releasedProtocols, [&](const auto& each) {
        return each.id == card.id && shapesInRelease(card, each) == shapes;
    });
    return found == std::end(releasedProtocols) ? nullptr : found;
}

} // namespace

bool hasCompatibleTypes(const node::Card& card, std::uint64_t shapes)
{
    return shapes == watchedShapes(card) || releasedOf(card, shapes) != nullptr;
}

Result<describe::Value> decodeState(const node::Card& card, BytesView bytes)
{
    auto state = describe::decodeValue(card.state, bytes);
    for (const auto& released : releasedProtocols) {
        if (state || released.id != card.id) {
            continue;
        }
        if (auto shorter = describe::decodeValue(stateInRelease(card, released), bytes)) {
            return shorter;
        }
    }
    return state;
}

Result<std::unique_ptr<node::Node>> decodeNode(const node::Protocol& protocol, NodeId self,
                                               const node::SetupPtr& setup, BytesView state)
{
    // Try to decode directly into the node, because a describe::Value takes several times as much
    // memory.
    auto node = protocol.makeNode(self, setup);
    const auto object = node->object();
    if (!describe::decodeWhole(state, *object.layout, const_cast<void*>(object.address))) {
        return node;
    }
    node.reset();
    const auto value = decodeState(protocol.card(), state);
    return value ? protocol.restoreNode(self, setup, *value) : value.error();
}

std::optional<std::string> settingsOfRelease(const node::Card& card, const describe::Value& ours,
                                             const describe::Value& theirs)
{
    std::string settings;
    for (const auto& field : ours.shape()->fields) {
        const auto& value = *theirs.find(field.name);
        if (field.name == "spares" || value == *ours.find(field.name)) {
            continue;
        }
        const auto setting = " " + field.name + "=";
        const auto restores = [&](const node::StepChange& change) {
            return (" " + std::string(change.old)).find(setting) != std::string::npos;
        };
        const bool namesRelease = field.name == node::releaseParameter && node::hasReleases(card);
        if (!namesRelease && std::ranges::none_of(node::stepChangesOf(card), restores)) {
            return std::nullopt;
        }
        settings += setting
            + (value.kind() == describe::ShapeKind::Duration ? toScenarioText(value.asDuration())
                                                             : describe::toText(value));
    }
    return settings;
}

std::uint64_t announcedShapes(const node::Card& card, const describe::Value& parameters)
{
    for (const auto& released : releasedProtocols) {
        if (released.id == card.id && released.parameters == encodedCount(card, parameters)
            && changesAfter(card, released, parameters).empty()) {
            return shapesInRelease(card, released);
        }
    }
    return watchedShapes(card);
}

std::optional<LegacyNodeFormat>
legacyFormatOf(const node::Card& card, const describe::Value& parameters, std::uint32_t wire)
{
    for (const auto& released : releasedProtocols) {
        if (released.id != card.id || released.wire != std::max(wire, adjustingWire)
            || changesAfter(card, released, parameters).empty()) {
            continue;
        }
        const auto repetition = repetitionOfRelease(card, released, parameters);
        if (!repetition.exact || repetition.parameters != parameters) {
            continue;
        }
        LegacyNodeFormat form{shapesInRelease(card, released)};
        const bool namesEarlierRelease = released.hasReleaseParameter()
            && parameters.find(node::releaseParameter)->asText()
                != newestReleaseLike(card, released);
        for (std::size_t i = 0; i < released.parameters + (namesEarlierRelease ? 1 : 0); ++i) {
            describe::encode(parameters.children()[i], form.parameters);
        }
        const auto& fields = card.state->fields;
        for (auto i = stateInRelease(card, released)->fields.size(); i < fields.size(); ++i) {
            form.addedFields.push_back(fields[i].name);
        }
        return form;
    }
    return std::nullopt;
}

Bytes encodeParameters(const node::Card& card, const describe::Value& parameters)
{
    Bytes bytes;
    for (std::size_t i = 0; i < encodedCount(card, parameters); ++i) {
        describe::encode(parameters.children()[i], bytes);
    }
    return bytes;
}

Result<describe::Value> decodeParameters(const node::Protocol& protocol, std::uint64_t shapes,
                                         BytesView parameters)
{
    const auto& card = protocol.card();
    const auto setup = protocol.setup(node::Parameters(card).value());
    if (!setup) {
        return setup.error();
    }
    const auto& defaults = (*setup)->parameters; // in the order of their encoding
    const auto* released = releasedOf(card, shapes);
    auto values = defaults.children();
    const auto given = released != nullptr ? released->parameters : encodedCount(card, defaults);
    ByteReader reader(parameters);
    for (std::size_t i = 0; i < values.size() && (i < given || !reader.atEnd()); ++i) {
        values[i] = describe::decodeValue(values[i].shape(), reader);
    }
    if (!reader.ok() || !reader.atEnd()) {
        return fail("its parameters cannot be read: they are invalid from byte "
                    + std::to_string(reader.position()));
    }
    return describe::Value::list(defaults.shape(), std::move(values));
}

Result<ReplayParameters> replayParametersOf(const node::Protocol& protocol, std::uint64_t shapes,
                                            BytesView parameters)
{
    const auto all = decodeParameters(protocol, shapes, parameters);
    if (!all) {
        return all.error();
    }
    const auto& card = protocol.card();
    const auto* released = releasedOf(card, shapes);
    return released != nullptr ? repetitionOfRelease(card, *released, *all)
                               : ReplayParameters{*all};
}

Result<LivePlan> livePlan(const std::string& protocolId, std::uint64_t shapes,
                          const std::string& software, BytesView encodedParameters)
{
    const auto* protocol = node::findProtocol(protocolId);
    if (protocol == nullptr) {
        return fail("the nodes run '" + protocolId + "', which this build does not know");
    }
    if (!hasCompatibleTypes(protocol->card(), shapes)) {
        return fail("the nodes run an incompatible build of " + protocolId + " (" + software
                    + "), which this build cannot replay");
    }
    const auto repetition = replayParametersOf(*protocol, shapes, encodedParameters);
    const auto plan = repetition ? livePlan(*protocol, repetition->parameters) : repetition.error();
    return plan ? Result<LivePlan>(LivePlan{*plan, repetition->exact}) : plan.error();
}

} // namespace lightcone::real::cluster
