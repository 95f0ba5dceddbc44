#pragma once

#include "engine/faults/actions/act.h"
#include "engine/session/stepping/choices.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// Why an act is refused if AllowedChoices does not allow it.
constexpr const char* notAllowedInPuzzle = "this puzzle does not allow that action";

/// The choices to which a puzzle restricts manual stepping. Each choice is a single act.
class AllowedChoices
{
public:
    /// Parses items such as "deliver", "fire n2 election" or "crash n1 n2". `start` is the last
    /// event before the first choice.
    static Result<AllowedChoices> parse(const std::vector<std::string>& items,
                                        const trace::RunInfo&, EventId start);

    [[nodiscard]] EventId start() const { return m_start; }
    [[nodiscard]] Stepping stepping() const;

    /// Returns the line with which the list of choices does what this line does: "pick #21" for
    /// "deliver #21". Returns nullopt if the act is not allowed.
    [[nodiscard]] std::optional<std::string> listedLineOf(std::string_view line) const;
    [[nodiscard]] bool allows(std::string_view line) const;

    /// Removes the choices that are not allowed, and adds the allowed requests and crashes.
    void applyTo(std::vector<Choice>&, const trace::RunInfo&, const trace::ClusterState&) const;

    /// Returns the Act events of the choices up to `last`. A sync that only completes a step is not
    /// a choice.
    [[nodiscard]] std::vector<EventId> choiceActsIn(const trace::Trace&, EventId last) const;

    /// Returns true if the event happened by itself, because the run was played.
    [[nodiscard]] bool wasPlayed(const trace::Trace&, EventId) const;

private:
    /// An empty list matches every name.
    struct TimerFilter
    {
        std::vector<std::string> nodes{};
        std::vector<std::string> timers{};
    };

    Result<void> addItem(const std::string& item, const trace::RunInfo&);
    Result<void> addTimers(const std::vector<std::string>& words, const trace::RunInfo&);
    Result<void> addCrashes(const std::vector<std::string>& words, const trace::RunInfo&);
    [[nodiscard]] bool allowsTimer(const faults::actions::TimerAction&) const;

    EventId m_start{};
    bool m_hasSyncs = false;
    std::vector<faults::actions::Verb> m_messageVerbs;
    std::vector<TimerFilter> m_timers;
    std::vector<std::string> m_crashableNodes;
    std::vector<faults::actions::Request> m_requests;
};

} // namespace lightcone::session
