#pragma once

#include "engine/search/find/systematic/moves.h"
#include "engine/search/find/systematic/part_store.h"

#include <array>
#include <optional>
#include <string>

namespace lightcone::search::find {

/// Applies moves and checks the resulting states. Each thread of a search has its own Stepper.
class Stepper
{
public:
    /// `number` must be unique among the steppers of a search.
    Stepper(const StateSpace&, unsigned number);

    [[nodiscard]] SearchState start();

    /// Returns false if the move is impossible or changes nothing. Sets `violation` or `problem` if
    /// the move causes one.
    bool applyMove(const SearchState& from, const Move&, SearchState& to);

    PartStore parts;
    std::optional<Symptom> violation;
    std::string problem; ///< why the query cannot be evaluated

private:
    /// A working copy of an invariant. Most steps do not change the invariant's memory, so it is
    /// rarely copied.
    struct Observer
    {
        std::unique_ptr<node::Invariant> invariant{};
        std::optional<std::uint64_t> hash{};
    };

    void send(SearchState&, const MessagePart*) const;
    bool deliver(SearchState&, const Move&);
    bool addAct(SearchState&, const SpaceAct&, std::uint64_t key);
    void performScenarioAct(SearchState&, std::uint64_t key);
    bool act(SearchState&, const SpaceAct&, std::uint64_t key);
    bool applySiteStep(SearchState&, sim::Slot, const SiteStep&);
    void tick(SearchState&) const;
    bool observe(SearchState&, sim::Slot, const SiteStep&);
    void evaluateQuery(const SearchState&);
    void updateSights(const SearchState&);

    const StateSpace& m_space;
    EventId m_event; ///< each observation gets a new number
    std::vector<Observer> m_observers;
    std::vector<node::Sight> m_sights;
    analysis::query::RunningCluster m_cluster;
};

} // namespace lightcone::search::find
