#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/actions/act.h"
#include "engine/faults/actions/logical_line.h"
#include "engine/scenario/parser/exercises.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The scenario language: one statement per line. resources/manual/reference/scenarios.md is its
/// manual. These types hold the parsed text. Names of nodes, parameters and messages are looked up
/// later, when a run is prepared.
namespace lightcone::scenario::parser {

using faults::actions::Act;
using faults::actions::AddRule;
using faults::actions::ConfigureLink;
using faults::actions::DiskState;
using faults::actions::failAt;
using faults::actions::LinkAction;
using faults::actions::Load;
using faults::actions::MessageAction;
using faults::actions::MessageName;
using faults::actions::NodeAction;
using faults::actions::NodeReference;
using faults::actions::Partition;
using faults::actions::RemoveRule;
using faults::actions::Request;
using faults::actions::SetClock;
using faults::actions::SetDisk;
using faults::actions::Setting;
using faults::actions::SourcePosition;
using faults::actions::SourceText;
using faults::actions::TimerAction;
using faults::actions::toText;

/// The subject of a text: nodes ("n3", "leader", a query in parentheses), events (a query) or, if
/// `to` is set, the link between two nodes.
struct FocusTarget
{
    NodeReference what;
    std::optional<NodeReference> to{};
    friend bool operator==(const FocusTarget&, const FocusTarget&) = default;
};

struct Say
{
    std::string text;
    std::vector<FocusTarget> about{};
    friend bool operator==(const Say&, const Say&) = default;
};

struct Ask
{
    std::string text;
    std::vector<std::string> choices;
    std::optional<std::string> answer{};
    /// A query; the first later event at which it holds decides the question.
    std::optional<SourceText> when{};
    std::optional<Duration> within{}; ///< the deadline for `when`; by default the end of the run
    std::optional<std::string> because{}; ///< why the answer is right
    std::vector<FocusTarget> about{};
    friend bool operator==(const Ask&, const Ask&) = default;
};

/// Runs until the query holds after a step; without a query, until all requests have a response.
struct Until
{
    std::optional<SourceText> query{};
    std::optional<Duration> within{};
    bool mayTimeOut = false; ///< true for "until perhaps": the scenario continues after a timeout
    friend bool operator==(const Until&, const Until&) = default;
};

struct RunFor
{
    Duration time;
    friend bool operator==(const RunFor&, const RunFor&) = default;
};

struct Expect
{
    enum class Kind : std::uint8_t {
        Now,
        Always,
        Never,
        Eventually,
        Violated,
        Linearizable,
        NoWriteLost,
        NoWriteErased
    };
    Kind kind = Kind::Now;
    SourceText query{}; ///< for Violated: the invariant's name
    std::optional<Duration> within{};
    friend bool operator==(const Expect&, const Expect&) = default;
};

/// Gives a name to the node that a role or a query selects now, so that later acts hit the same
/// node.
struct Let
{
    SourceText name;
    NodeReference node;
    std::vector<NodeReference> except{};
    friend bool operator==(const Let&, const Let&) = default;
};

/// Ends the run; later lines are ignored.
struct Stop
{
    friend bool operator==(const Stop&, const Stop&) = default;
};

/// When a line is executed, if not right after the previous one.
struct LineTiming
{
    enum class Kind : std::uint8_t {
        At, ///< time since the run began
        After, ///< time since the previous line finished
        Event, ///< `time` after the trace has reached exactly `event` events
    };
    Kind kind = Kind::At;
    Duration time{};
    EventId event{};
    friend bool operator==(const LineTiming&, const LineTiming&) = default;
};

using Statement = std::variant<Act, Say, Ask, Until, RunFor, Expect, Stop, Let>;

struct Line
{
    SourcePosition position{};
    std::size_t lastLine = 1; ///< the last physical line, which differs with continuation lines
    std::optional<LineTiming> when{};
    Statement statement{};
    /// The duration of a fault with `for`; never set in a line with `at #`.
    std::optional<Duration> length{};
    /// Set for a fault with `every`; never set in a line with `at #`.
    std::optional<faults::actions::Repetition> repetition{};
    friend bool operator==(const Line& a, const Line& b)
    {
        return a.when == b.when && a.statement == b.statement && a.length == b.length
            && a.repetition == b.repetition;
    }
};

/// The cluster line: protocol and settings as written.
struct ClusterLine
{
    std::string protocol;
    SourcePosition position{}; ///< position of the protocol's name
    std::size_t firstLine = 1;
    std::size_t lastLine = 1;
    std::vector<Setting> settings{};
    friend bool operator==(const ClusterLine& a, const ClusterLine& b)
    {
        return a.protocol == b.protocol && a.settings == b.settings;
    }
};

struct StageLines;

struct Scenario
{
    std::string file; ///< the file name for error messages
    std::string text; ///< the complete text
    std::string title; ///< the first comment line: a question or a sentence
    std::string summary; ///< the comment lines right below the title
    std::vector<std::string> learned; ///< the comments "learned: …" below the summary
    std::vector<std::string> toTry; ///< the comments "try: …" below the summary
    ClusterLine cluster{};
    std::vector<Line> lines{};
    Exercises exercises{}; ///< the tries with their buttons, the tasks and the controls
    /// The stage lines, which control what the pictures show at each step; nullptr if there are
    /// none. They are not in `lines`.
    std::shared_ptr<const StageLines> stage{};
    /// The lines that only engine/search/experiment reads, such as `vary`. They are not in `lines`.
    std::vector<faults::actions::LogicalLine> experiment{};
};

/// Parses a whole scenario. Any input is safe; the error is one sentence with line and column.
Result<Scenario> parseScenario(std::string_view text, std::string file = {});

/// Parses one line. If `protocol` is given, error messages suggest its requests.
Result<Line> parseLine(std::string_view text, std::string_view protocol = {});

/// Returns the canonical text: parse(toText(x)) == x.
std::string toText(const Line&);
std::string toText(const Statement&);
std::string toText(const ClusterLine&);

} // namespace lightcone::scenario::parser
