#include "engine/protocols/replication/ledger.h"

#include "engine/describe/text.h"

#include <algorithm>
#include <iterator>

namespace lightcone::protocols::replication {

namespace {

kv::Outcome outcomeOf(const Reply& reply)
{
    return std::visit([](const auto& any) { return any.outcome; }, reply);
}

bool isAnswerToRead(const Reply& reply)
{
    return outcomeOf(reply) == kv::Outcome::Found || outcomeOf(reply) == kv::Outcome::NotFound;
}

/// Returns the value of the key after the command has succeeded.
std::optional<std::string> valueAfter(const Command& command)
{
    if (const auto* put = std::get_if<kv::Put>(&command)) {
        return put->value;
    }
    const auto* swap = std::get_if<kv::Cas>(&command);
    return swap != nullptr ? std::optional(swap->desired) : std::nullopt;
}

} // namespace

void Acknowledgements::recordPositions(const Step& step)
{
    // The number of requests that are kept for each client.
    constexpr std::ptrdiff_t remembered = 32;
    step.forEachWritten<Append>([&](const Append& write) {
        for (std::size_t i = 0; i < write.entries.size(); ++i) {
            const auto& request = write.entries[i].request;
            const Token place{write.entries[i].epoch, write.first + i};
            const auto [asked, isNew] = m_asked.try_emplace(request);
            auto& [command, places] = asked->second;
            if (std::find(places.begin(), places.end(), place) == places.end()) {
                command = write.entries[i].command;
                places.push_back(place);
            }
            if (!isNew) {
                continue;
            }
            const auto first = m_asked.lower_bound({request.client, 0});
            const auto end = m_asked.lower_bound({NodeId(request.client.value + 1), 0});
            if (std::distance(first, end) > remembered) {
                m_asked.erase(first);
            }
        }
    });
}

/// Collects the responses of a step. A retried write may be in the log twice; the last copy that
/// this step executed counts as the acknowledged one.
Acknowledgements::StepResponses Acknowledgements::observe(const Step& step)
{
    const auto& machine = step.machine();
    auto& applied = m_applied[step.place()];
    if (step.restarted()) {
        applied = std::min(applied, machine.appliedIndex());
        std::erase_if(m_waiting, [&](const Write& each) { return each.by == step.node(); });
    }
    recordPositions(step);
    StepResponses responses;
    step.forEachSuccess([&](RequestId request, const Reply& reply) {
        const auto asked = m_asked.find(request);
        if (asked == m_asked.end()) {
            // A request without a known log position is a read, or a write whose log entry was not
            // observed. The store's client sessions recognise such writes, and also requests that
            // arrive too late, so isPast() excludes both.
            if (isAnswerToRead(reply) && !machine.store().isPast(request)) {
                responses.reads.push_back(request);
            }
            return;
        }
        const auto& places = asked->second.positions;
        for (auto each = places.rbegin(); each != places.rend(); ++each) {
            const auto& place = *each;
            const bool isNew = place.index > applied && place.index <= machine.appliedIndex();
            if (isNew && machine.containsToken(place)) {
                const auto& command = asked->second.command;
                const auto first = std::ranges::find_if(
                    places, [&](const Token& copy) { return machine.containsToken(copy); });
                responses.acknowledged.push_back(
                    {request, place, step.at(), step.node(), keyOf(command), valueAfter(command),
                     outcomeOf(reply) == kv::Outcome::Done, *first, places.size() > 1});
                return;
            }
        }
    });
    applied = machine.appliedIndex();
    m_waiting.insert(m_waiting.end(), responses.acknowledged.begin(), responses.acknowledged.end());
    std::erase_if(m_waiting, [&](const Write& each) {
        const auto* disk = step.diskOf(each.by);
        const auto* entry = disk != nullptr ? disk->at(each.position.index) : nullptr;
        const bool settled = disk != nullptr
            && (each.position.index < disk->logStart
                || (entry != nullptr && entry->epoch == each.position.epoch));
        if (settled) {
            responses.settled.push_back(each);
        }
        return settled;
    });
    return responses;
}

std::string nameOf(NodeId node)
{
    return fmt::format("n{}", node.value);
}

std::string textOf(const Entry& entry)
{
    return describe::brief(describe::toValue(entry.command));
}

std::vector<std::unique_ptr<node::Invariant>> Replication::invariants(const node::SetupPtr&)
{
    std::vector<std::unique_ptr<node::Invariant>> list;
    addServingInvariants(list);
    addLogInvariants(list);
    addReadInvariants(list);
    addQuorumInvariants(list);
    return list;
}

} // namespace lightcone::protocols::replication
