#include "engine/search/find/move_replayer.h"

#include "engine/search/find/systematic/added_faults.h"
#include "engine/sim/lines.h"

#include <algorithm>

namespace lightcone::search::find {

MoveReplayer::MoveReplayer(const StateSpace& space)
    : m_space(space)
    , m_world(space.start.world)
    , m_acts(space.start.lines())
{
    // The hold rule below does not affect messages that are already in flight, so delay them beyond
    // the end of the search. The delay is doubled because a lost message is dropped halfway.
    const auto rest =
        2 * std::chrono::ceil<std::chrono::seconds>(space.context.end.time_since_epoch())
        + std::chrono::seconds(1);
    for (const auto& packet : m_world.packets()) {
        perform(sim::DelayMessage{packet.id, rest},
                "delay " + nameInScenario(packet, m_world) + " " + toScenarioText(rest));
    }
    sim::AddRule hold;
    hold.rule.action = sim::RuleAction::Hold;
    perform(hold);
}

void MoveReplayer::add(const SearchState& before, const Move& move)
{
    m_world.waitUntil(before.now);
    switch (move.kind) {
    case Move::Kind::Wake:
        return perform(before.sites[move.slot]->wakes[move.index].action);
    case Move::Kind::Offered:
        return perform(m_space.offered[move.index].action);
    case Move::Kind::ScenarioAct:
        return performScenarioAct(before, m_space.scenarioActs[move.index]);
    case Move::Kind::Wait:
    case Move::Kind::Tick:
        return;
    default:
        break;
    }
    const auto packets = m_world.packets();
    const auto found =
        std::ranges::find(packets, sim::fingerprintOf(before.flights[move.index].message->packet),
                          sim::fingerprintOf);
    if (found == packets.end()) {
        // The protocol has state that it does not describe, so the finding will not be
        // reproducible.
        return;
    }
    auto packet = *found;
    if (move.kind == Move::Kind::Lose) {
        return perform(sim::DropMessage{packet.id}, "drop " + nameInScenario(packet, m_world));
    }
    if (move.kind == Move::Kind::Duplicate) {
        perform(sim::DuplicateMessage{packet.id}, "duplicate " + nameInScenario(packet, m_world));
        packet = m_world.packets().back(); // the copy is not held, so it arrives first
    }
    perform(sim::DeliverMessage{packet.id}, "deliver " + nameInScenario(packet, m_world));
}

void MoveReplayer::performScenarioAct(const SearchState& before, const SpaceAct& written)
{
    const auto narrowed = narrowedAct(before, written);
    if (!narrowed || narrowed->slot) {
        perform(narrowed ? narrowed->action : written.action);
        return;
    }
    const auto ends = m_world.membersAndClients();
    for (std::size_t from = 0; from < narrowed->heals.size(); ++from) {
        for (std::size_t to = 0; to < ends.size(); ++to) {
            if (((narrowed->heals[from] & before.cuts[from]) >> to & 1) != 0) {
                perform(sim::Heal{ends[from], ends[to], trace::Direction::OneWay});
            }
        }
    }
}

void MoveReplayer::perform(const sim::Action& action, std::string text)
{
    if (text.empty()) {
        text = sim::toLine(action, m_space.context.plan->about.names(),
                           m_world.protocol().card().timers);
    }
    if (m_world.apply(action, text, nullptr)) {
        m_acts.push_back({m_world.instant(), std::move(text)});
    }
}

} // namespace lightcone::search::find
