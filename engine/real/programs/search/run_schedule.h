#pragma once

#include "engine/real/programs/search/search.h"
#include "engine/real/programs/settings.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// The failure that a shrunk run must reproduce: the violated rule, and what was involved in the
/// violation.
struct FailureSignature
{
    std::string rule{};
    std::string text{};
    Duration at{}; ///< the time of the failure's cause, since the nodes were ready
    std::optional<std::string> request{}; ///< the text of the request whose value was lost
    std::vector<NodeId> nodes{}; ///< the nodes involved
    /// A `rule drop` line that drops the message which was lost at random.
    std::optional<std::string> loss{};

    /// Returns true if both failures violate the same rule. The rules about responses and programs
    /// cover many different errors, so for these rules the texts must be similar too.
    [[nodiscard]] bool isLike(const FailureSignature&) const;
};

/// Returns the first violation of a run or, if `like` is given, the first violation that is like
/// it.
std::optional<FailureSignature> failureIn(const ProgramSettings&, const trace::Trace&,
                                          const FailureSignature* like = nullptr);

/// An editable description of a run, which can be written as a scenario: each request and fault
/// with its time.
struct RunSchedule
{
    struct Line
    {
        Duration at{};
        std::string text{};
        NodeId to{}; ///< the receiver of a request; none for a fault

        /// Returns the line's fault, or nullopt for a request.
        [[nodiscard]] std::optional<scenario::parser::Act> fault() const;

        [[nodiscard]] bool endsFault() const;
    };

    std::uint32_t nodes = 0;
    std::vector<Line> lines{};
    Duration end{}; ///< when the requests and faults end
    Duration settle{};
    sim::LinkModel network{};
    double rate = 0; ///< the rate of the requests that the workload generates itself
    /// How many requests of the original run cannot be written as scenario lines.
    std::size_t leftOut = 0;
    std::uint32_t repeats = 1;
    std::uint32_t parallelRuns = 0;

    [[nodiscard]] RunSize size() const;
};

/// Returns the schedule of a recorded run. If `spelled` is true, each request becomes a line, and
/// requests that the scenario language cannot express are left out.
RunSchedule scheduleOf(const ProgramSettings&, const trace::Trace&, bool spelled);

/// Returns the shortest command that starts the program from its folder.
std::string commandOf(const support::process::Program&);

/// Quotes one word of a command if the word contains blanks or quotes.
std::string quotedWord(const std::string&);

/// Returns the schedule as scenario text: a cluster line with the program and workload of the
/// settings, and then the schedule's lines.
std::string scenarioOf(const ProgramSettings&, const RunSchedule&);

/// Returns the schedule with its last faults extended until the last request has had time to
/// spread. A run repairs these faults at its end anyway, and programs that are slightly slower this
/// time must still be hit by them.
RunSchedule withLastFaultsKept(RunSchedule);

// These functions propose smaller schedules, the most aggressive reduction first.
std::vector<RunSchedule> aroundFailure(const RunSchedule&, const FailureSignature&);
std::vector<RunSchedule> withFewerNodes(const RunSchedule&, const FailureSignature&,
                                        const ProgramNames&);
std::vector<RunSchedule> withFewerLines(const RunSchedule&);
std::vector<RunSchedule> withCalmerNetwork(const RunSchedule&, const FailureSignature&);
std::vector<RunSchedule> withLessTime(const RunSchedule&);

} // namespace lightcone::real::programs
