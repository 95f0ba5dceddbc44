#include "engine/real/systems/proxy/outside_write_detector.h"

#include "engine/kv/operation.h"

#include <algorithm>

namespace lightcone::real::systems {

OutsideWriteDetector::OutsideWriteDetector(const System& system)
    : m_system(&system)
{
}

std::vector<OutsideWriteDetector::OutsideWrite>
OutsideWriteDetector::onEvent(EventId id, const trace::Event& event)
{
    using trace::Kind;
    std::vector<OutsideWrite> found;
    if (m_reportedAnyKey) {
        return found;
    }
    if (event.kind == Kind::Request && event.payload) {
        request(id, event);
    } else if (event.kind == Kind::Reply) {
        reply(event);
    } else if (event.kind == Kind::Crash) {
        m_accounts.erase(event.node);
        for (auto& [request, write] : m_open) {
            write.member = write.member == event.node ? NodeId() : write.member;
        }
    } else if (event.kind == Kind::Send && event.payload && !isClient(event.node)) {
        for (const auto& write : m_system->writesIn(*event.payload)) {
            const bool isOutside = m_positions.insert(write.position).second && !takeOwn(write);
            if (auto news = isOutside ? reportOnce({event.node, write.key, id}) : std::nullopt) {
                found.push_back(std::move(*news));
            }
        }
    }
    return found;
}

void OutsideWriteDetector::request(EventId id, const trace::Event& event)
{
    if (m_system->card().requests.at(event.payload->tag()).readOnly) {
        return;
    }
    ++m_accounts[event.peer].possible;
    const auto& open = m_open[id] = {event.peer, m_system->writesIn(*event.payload)};
    for (const auto& write : open.logged) {
        m_unlogged.emplace(write.key, write.effect);
    }
}

void OutsideWriteDetector::reply(const trace::Event& event)
{
    const auto open = m_open.extract(event.cause);
    const auto answer = static_cast<node::Answer>(event.detail);
    if (!open || answer == node::Answer::Unknown) {
        return;
    }
    const auto& [member, logged] = open.mapped();
    const auto* result = node::payloadIf<std::variant<kv::Result>>(event.payload.get());
    if (answer == node::Answer::Refused) {
        for (const auto& write : logged) {
            takeOwn(write);
        }
    }
    if (member && result != nullptr && std::get<0>(*result).outcome == kv::Outcome::Done) {
        ++m_accounts[member].done;
    } else if (member && (result != nullptr || answer == node::Answer::Refused)) {
        --m_accounts[member].possible;
    }
}

bool OutsideWriteDetector::takeOwn(const LoggedWrite& write)
{
    return !m_unlogged.extract({write.key, write.effect}).empty();
}

void OutsideWriteDetector::onPollStarted(NodeId member, EventId last)
{
    auto& account = m_accounts[member];
    account.doneWhenAsked = account.done;
    account.asked = last;
}

/// Detects another client's write from the member's change count. The count includes each of
/// Lightcone's writes that was done when the poll began, and may include every `possible` write.
/// Growth beyond that must come from another client.
std::optional<OutsideWriteDetector::OutsideWrite>
OutsideWriteDetector::onPoll(NodeId member, const std::optional<ChangeCount>& changes)
{
    auto& account = m_accounts[member];
    if (!changes) {
        account.series.reset();
        return std::nullopt;
    }
    if (changes->onlyOfOthers) {
        account.series = changes->series;
        if (changes->count > 0) {
            return reportOnce({member, std::nullopt, account.surplusAt});
        }
        account.surplusAt = account.asked;
        return std::nullopt;
    }
    const auto count = static_cast<std::int64_t>(std::min(changes->count, std::uint64_t{1} << 62U));
    const bool continues = std::exchange(account.series, changes->series) == changes->series;
    if (continues && count - account.possible > account.surplus) {
        return reportOnce({member, std::nullopt, account.surplusAt});
    }
    if (!continues || count - account.doneWhenAsked <= account.surplus) {
        account.surplus = count - account.doneWhenAsked;
        account.surplusAt = account.asked;
    }
    return std::nullopt;
}

bool OutsideWriteDetector::dependsOnPollsOf(NodeId member) const
{
    const auto account = m_accounts.find(member);
    return !m_reportedAnyKey && account != m_accounts.end() && account->second.series;
}

std::optional<OutsideWriteDetector::OutsideWrite>
OutsideWriteDetector::reportOnce(OutsideWrite found)
{
    constexpr std::size_t maxReportedKeys = 100;
    if (m_reportedAnyKey || (found.key && !m_reportedKeys.insert(*found.key).second)) {
        return std::nullopt;
    }
    if (m_reportedKeys.size() > maxReportedKeys) {
        found.key.reset();
    }
    m_reportedAnyKey = !found.key;
    return found;
}

} // namespace lightcone::real::systems
