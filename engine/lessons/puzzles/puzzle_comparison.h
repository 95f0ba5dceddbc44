#pragma once

#include "engine/describe/diff.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/recording.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// A player's choices, made once with the bug and once on the correct protocol.
struct PuzzleComparison
{
    /// The indices of the two runs in each array.
    static constexpr std::size_t withBug = 0;
    static constexpr std::size_t correct = 1;

    /// The events of one choice in one run.
    struct ChoiceEvents
    {
        EventId act{}; ///< unset if the choice is impossible, and was skipped
        EventId last{}; ///< the run's last event after the choice
    };

    struct ComparedChoice
    {
        std::string namedChoice;
        std::array<ChoiceEvents, 2> events{};
        bool sendsOtherMessages = false;
        /// The parts of the node's state that this choice makes differ. `before` is the value with
        /// the bug, and `after` is the correct value.
        std::vector<describe::Change> otherValues{};

        [[nodiscard]] bool isImpossible() const { return !events[correct].act; }
        [[nodiscard]] bool hasOtherOutcome() const
        {
            return isImpossible() || sendsOtherMessages || !otherValues.empty();
        }
    };

    std::array<session::Recording, 2> runs{};
    std::vector<ComparedChoice> choices{};

    /// In each run, the first step that the bug changes. Unset if the runs do not differ.
    std::array<EventId, 2> bugSteps{};
    /// The index of the choice that leads to that step; nullopt for the prepared position.
    std::optional<std::size_t> bugChoice{};
    /// A rule that the bug breaks; nullopt if the protocol's card names none.
    std::optional<node::RuleCard> rule{};

    /// The index of the first choice that is impossible or has another outcome.
    std::optional<std::size_t> firstDifference{};
    bool reachesGoalWithoutBug = false;
};

/// Makes the named choices in both runs, and skips those that are impossible without the bug.
/// Returns an error if a choice is impossible with the bug.
Result<PuzzleComparison> compareWithCorrectProtocol(const scenario::parser::Scenario& lesson,
                                                    const scenario::parser::Task&,
                                                    const std::vector<std::string>& namedChoices);

/// Returns the writes of a step, and the messages that the step sends without waiting for the disk.
std::vector<EventId> effectsOfStep(const trace::Trace&, EventId step);

} // namespace lightcone::lessons
