#include "engine/search/find/systematic/stepper.h"

#include "engine/node/fingerprint.h"
#include "engine/search/find/systematic/added_faults.h"

#include <algorithm>

namespace lightcone::search::find {

namespace {

std::optional<std::uint64_t> memoryHashOf(const node::Invariant& invariant, std::size_t number)
{
    const auto hash = invariant.fingerprint();
    return hash ? std::optional(node::fingerprintOf(3 + number, *hash)) : std::nullopt;
}

void dropIfWhole(std::vector<SlotMask>& cuts)
{
    if (isBlank(cuts)) {
        cuts.clear();
    }
}

} // namespace

Stepper::Stepper(const StateSpace& space, unsigned number)
    : parts(space.start.world)
    , m_space(space)
    , m_event(std::uint64_t{number + 1} << 48)
    , m_observers(space.start.monitor.invariants().size())
    , m_sights(space.start.world.sights().size())
{
}

SearchState Stepper::start()
{
    const auto& world = m_space.start.world;
    SearchState state{world.instant(), m_space.context.budget};
    const auto ends = world.membersAndClients();
    state.cuts.resize(ends.size());
    for (sim::Slot from = 0; from < state.cuts.size(); ++from) {
        state.sites.push_back(parts.intern(sim::DetachedNode(world, from)));
        for (sim::Slot to = 0; to < state.cuts.size(); ++to) {
            state.cuts[from] |= static_cast<SlotMask>(world.network().isCut(ends[from], ends[to]))
                << to;
        }
    }
    dropIfWhole(state.cuts);
    for (const auto& packet : world.packets()) {
        send(state, parts.intern(packet));
    }
    for (const auto& invariant : m_space.start.monitor.invariants()) {
        state.memories.push_back(
            parts.intern(*invariant, memoryHashOf(*invariant, state.memories.size())));
    }
    return state;
}

bool Stepper::applyMove(const SearchState& from, const Move& move, SearchState& to)
{
    to = from;
    to.deviations += move.deviates ? 1 : 0;
    const auto key = std::uint64_t{move.index} << 8 | static_cast<std::uint64_t>(move.kind);
    bool changes = true;
    switch (move.kind) {
    case Move::Kind::Deliver:
    case Move::Kind::Lose:
    case Move::Kind::Duplicate:
        changes = deliver(to, move);
        break;
    case Move::Kind::Wake: {
        const auto& site = *to.sites[move.slot];
        changes = applySiteStep(to, move.slot,
                                parts.step(site, to.now, site.wakes[move.index].action, key));
        break;
    }
    case Move::Kind::Offered:
        changes = addAct(to, m_space.offered[move.index], key);
        break;
    case Move::Kind::ScenarioAct:
        performScenarioAct(to, key);
        break;
    case Move::Kind::Wait:
        to.waiting |= SlotMask{1} << move.slot;
        return true;
    case Move::Kind::Tick:
        tick(to);
        return true;
    }
    if (changes && m_space.context.question) {
        evaluateQuery(to);
    }
    return changes;
}

void Stepper::send(SearchState& state, const MessagePart* message) const
{
    InFlightMessage flight{message, state.now, static_cast<std::uint8_t>(message->packet.to),
                           static_cast<std::uint8_t>(message->packet.from)};
    if (flight.from != flight.to) {
        flight.loose = m_space.goal.anyNetwork;
        flight.deadline = flight.loose ? Instant::max() : state.now + m_space.goal.delay;
    }
    const auto same = [&](const InFlightMessage& each) {
        return each.message->hash == message->hash;
    };
    if (!flight.loose || std::ranges::none_of(state.flights, same)) {
        state.add(flight);
    }
    state.waiting &= ~(SlotMask{1} << flight.to);
}

bool Stepper::deliver(SearchState& state, const Move& move)
{
    auto flight = state.flights[move.index];
    const bool stays = move.kind == Move::Kind::Duplicate && m_space.goal.anyNetwork;
    if (!stays) {
        state.flights.erase(state.flights.begin() + move.index);
        state.remainingBudget.reordered -= move.overtakes ? 1 : 0;
    }
    if (move.kind == Move::Kind::Lose) {
        --state.remainingBudget.lost;
        return true;
    }
    if (move.kind == Move::Kind::Duplicate && !stays) {
        --state.remainingBudget.doubled;
        flight.loose = true;
        state.add(flight);
    }
    const auto& site = *state.sites[flight.to];
    const bool arrives = site.life == trace::Life::Up && !state.isCut(flight);
    return (arrives
            && applySiteStep(state, flight.to, parts.step(site, state.now, *flight.message)))
        || !stays;
}

bool Stepper::addAct(SearchState& state, const SpaceAct& added, std::uint64_t key)
{
    const bool changes = act(state, added, key);
    if (changes && state.ownActs < m_space.actsUpToLastRepair) {
        recordFaultOwners(state, added, true);
    }
    return changes;
}

/// Performs the scenario's next act, or skips it if it has become impossible.
void Stepper::performScenarioAct(SearchState& state, std::uint64_t key)
{
    constexpr std::uint64_t narrowedKey = 0x80; // above all values of Move::Kind
    const auto& written = m_space.scenarioActs[state.ownActs++];
    const auto narrowed = narrowedAct(state, written);
    const auto& performed = narrowed ? *narrowed : written;
    const bool changes = act(state, performed, narrowed ? key | narrowedKey : key);
    if (state.ownActs >= m_space.actsUpToLastRepair) {
        state.addedCuts.clear();
        state.addedAtSites.clear();
    } else if (changes) {
        recordFaultOwners(state, performed, false);
    }
}

bool Stepper::act(SearchState& state, const SpaceAct& act, std::uint64_t key)
{
    if (act.cost != nullptr) {
        --(state.remainingBudget.*act.cost);
    }
    state.waiting = 0;
    if (act.slot) {
        return applySiteStep(state, *act.slot,
                             parts.step(*state.sites[*act.slot], state.now, act.action, key));
    }
    const auto before = state.cuts;
    state.cuts.resize(state.sites.size());
    for (std::size_t from = 0; from < act.cuts.size(); ++from) {
        state.cuts[from] = (state.cuts[from] & ~act.heals[from]) | act.cuts[from];
    }
    dropIfWhole(state.cuts);
    return state.cuts != before;
}

bool Stepper::applySiteStep(SearchState& state, sim::Slot place, const SiteStep& step)
{
    if (step.site == nullptr) {
        return false;
    }
    const bool changes = step.site->hash != state.sites[place]->hash || !step.sent.empty();
    state.sites[place] = step.site;
    for (const auto* message : step.sent) {
        send(state, message);
    }
    return (step.effects && observe(state, place, step)) || changes;
}

void Stepper::tick(SearchState& state) const
{
    const auto next = nextInstant(m_space, state).value();
    for (auto flight : std::exchange(state.flights, {})) {
        if (becomesLate(state, flight)) {
            --state.remainingBudget.late;
            flight.loose = true;
            flight.deadline = Instant::max();
        }
        state.add(flight);
    }
    state.now = next;
    state.waiting = 0;
}

void Stepper::updateSights(const SearchState& state)
{
    for (std::size_t place = 0; place < m_sights.size(); ++place) {
        m_sights[place] = state.sites[place]->sight;
    }
}

/// Passes the step to the invariants. Returns true if an invariant is violated or its memory has
/// changed.
bool Stepper::observe(SearchState& state, sim::Slot place, const SiteStep& step)
{
    updateSights(state);
    ++m_event.value;
    const node::Observation seen{
        m_event,  state.now, m_sights[place].id, step.restarted, &*step.effects,
        m_sights, {},        step.timer};
    bool changes = false;
    for (std::size_t i = 0; i < m_observers.size(); ++i) {
        auto& [invariant, hash] = m_observers[i];
        auto& memory = state.memories[i];
        if (hash != memory->hash) {
            invariant = memory->invariant->clone();
        }
        auto how = invariant->observe(seen);
        hash = memoryHashOf(*invariant, i);
        if (how) {
            violation = Symptom{invariant->card().name, true, std::move(*how), state.now};
            return true;
        }
        if (hash != memory->hash) {
            memory = parts.intern(*invariant, hash);
            changes = true;
        }
    }
    return changes;
}

void Stepper::evaluateQuery(const SearchState& state)
{
    updateSights(state);
    std::array<bool, maxSlots> paused{};
    for (std::size_t place = 0; place < m_sights.size(); ++place) {
        paused[place] = state.sites[place]->life == trace::Life::Paused;
    }
    m_cluster.update(m_sights, std::span(paused).first(m_sights.size()), state.now, {});
    const auto& question = *m_space.context.question;
    const auto answer = question.evaluateOn(m_cluster);
    if (!answer) {
        problem = answer.error().message;
    } else if (*answer) {
        violation = Symptom{"expect never " + question.text(), false, {}, state.now};
    }
}

} // namespace lightcone::search::find
