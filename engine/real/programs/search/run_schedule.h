#pragma once

#include "engine/real/programs/search/search.h"
#include "engine/real/programs/settings.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// What a smaller run must show again: a rule that is broken, and what is part of that.
struct FailureSignature
{
    std::string rule{};
    std::string text{};
    Duration at{}; ///< of its cause, since the nodes were ready
    std::optional<std::string> request{}; ///< the words of the request whose value was lost
    std::vector<NodeId> nodes{}; ///< that are part of it
    std::optional<std::string> loss{}; ///< a rule that drops the message that was lost by chance

    /// The rules about answers and programs cover many things, so their texts must agree too.
    [[nodiscard]] bool isLike(const FailureSignature&) const;
};

/// The first breach of a run, or the first that is like another.
std::optional<FailureSignature> failureIn(const ProgramSettings&, const trace::Trace&,
                                          const FailureSignature* like = nullptr);

/// A run that can be changed and written as a scenario: each request and fault with its time.
struct RunSchedule
{
    struct Line
    {
        Duration at{};
        std::string text{};
        NodeId to{}; ///< of a request; none for a fault

        /// Nothing for a request.
        [[nodiscard]] std::optional<scenario::parser::Act> fault() const;

        /// Whether it ends a fault.
        [[nodiscard]] bool endsFault() const;
    };

    std::uint32_t nodes = 0;
    std::vector<Line> lines{};
    Duration end{}; ///< of the requests and faults
    Duration settle{};
    sim::LinkModel network{};
    double rate = 0; ///< of requests that the workload makes itself
    std::size_t leftOut = 0; ///< requests of the first run that have no words
    std::uint32_t repeats = 1;
    std::uint32_t parallelRuns = 0;

    [[nodiscard]] RunSize size() const;
};

/// What was done in a run. With `spelled`, each request is a line, and those for which scenarios
/// have no words are left out.
RunSchedule scheduleOf(const ProgramSettings&, const trace::Trace&, bool spelled);

/// The command that starts the program in its folder, as short as it can be.
std::string commandOf(const support::process::Program&);

/// One word of a command, in quotes if it has blanks or quotes.
std::string quotedWord(const std::string&);

/// The cluster line and the lines of a recipe, with the program and the workload of the settings.
std::string scenarioOf(const ProgramSettings&, const RunSchedule&);

/// The recipe whose last faults stay until its last request has had time to spread. A run mends
/// them at its end anyway, and programs that are a little slower this time must still meet them.
RunSchedule withLastFaultsKept(RunSchedule);

// Smaller recipes, the boldest first.
std::vector<RunSchedule> aroundFailure(const RunSchedule&, const FailureSignature&);
std::vector<RunSchedule> withFewerNodes(const RunSchedule&, const FailureSignature&,
                                        const ProgramNames&);
std::vector<RunSchedule> withFewerLines(const RunSchedule&);
std::vector<RunSchedule> withCalmerNetwork(const RunSchedule&, const FailureSignature&);
std::vector<RunSchedule> withLessTime(const RunSchedule&);

} // namespace lightcone::real::programs
