#pragma once

#include "engine/search/find/systematic/moves.h"

#include <vector>

namespace lightcone::search::find {

/// Replays the moves of a systematic search in a full Simulation, and writes the scenario lines
/// that cause them. A rule holds back all messages, and each delivery is a line.
class MoveReplayer
{
public:
    explicit MoveReplayer(const StateSpace&);

    void add(const SearchState& before, const Move&);

    [[nodiscard]] const std::vector<TimedAct>& acts() const { return m_acts; }
    [[nodiscard]] const sim::Simulation& world() const { return m_world; }

private:
    void performScenarioAct(const SearchState& before, const SpaceAct&);
    void perform(const sim::Action&, std::string text = {});

    const StateSpace& m_space;
    sim::Simulation m_world;
    std::vector<TimedAct> m_acts;
};

} // namespace lightcone::search::find
