#pragma once

#include "engine/core/time.h"
#include "engine/describe/described.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Describes the source files of an imported run. This data is stored in payloads, so it survives
/// saving and reopening the run.
namespace lightcone::trace {

/// The file and line that an imported event comes from. Stored as the last field of the event's
/// payload, under the name `loggedField`.
struct Logged
{
    std::string file{};
    std::uint64_t line = 0; ///< from 1; 0 if the event is about the whole file
    std::string topic{};
    std::string text{}; ///< the text of the line; several lines for a stack trace
    /// True if no line states this event; `line` is then the line that suggests it.
    bool inferred = false;
    Duration moved{}; ///< how much later the event is placed than its timestamp
};
BOOST_DESCRIBE_STRUCT(Logged, (), (file, line, topic, text, inferred, moved))

constexpr std::string_view loggedField = "logged";

/// The tone of the `loggedField` shape in the events at both ends of an inferred arrow.
constexpr describe::Tone inferredTone = describe::Tone::Busy;

/// Returns true if payloads of this shape end with a Logged field.
bool carriesLogged(const describe::Shape&);

/// Returns the event's source line, or nullopt if the event was not imported from a file.
std::optional<Logged> logSourceOf(const Event&);

/// Returns true if the link from the event's cause to the event is a guess. For a Send or a
/// Deliver, returns true if the message's arrow is a guess.
bool isInferred(const Trace&, EventId);

struct UnreadLine
{
    std::string file{};
    std::uint64_t line = 0;
    std::string text{};
};
BOOST_DESCRIBE_STRUCT(UnreadLine, (), (file, line, text))

/// How the timestamps of one node were corrected, so that no effect precedes its cause.
struct ClockCorrection
{
    std::string node{};
    Duration shift{}; ///< added to all of the node's timestamps
    std::uint64_t events = 0; ///< how many events were also moved individually
    Duration most{}; ///< the largest individual move
};
BOOST_DESCRIBE_STRUCT(ClockCorrection, (), (node, shift, events, most))

/// A summary of what an import understood, and what it skipped.
struct ImportReport
{
    std::string format{}; ///< "a ShiViz log"
    std::string name{}; ///< the name of this run, among the runs in its files; may be empty
    std::vector<std::string> files{};
    std::uint64_t lines = 0; ///< not counting empty lines
    std::uint64_t notUnderstood = 0;
    std::vector<UnreadLine> unread{}; ///< the first `maxUnread` lines that were not understood
    std::vector<ClockCorrection> corrections{};
    /// One sentence each, for example that a file was skipped or is truncated.
    std::vector<std::string> remarks{};

    // Files from release 0.3 lack the following fields.
    std::optional<std::uint64_t> withTimeAndNode{}; ///< lines with a timestamp and a node
    std::optional<std::uint64_t> withFacts{}; ///< lines that gave a role, term, vote or message
    bool summarised = false; ///< true if Say events summarise the run's elections

    static constexpr std::size_t maxUnread = 10'000;
};
BOOST_DESCRIBE_STRUCT(ImportReport, (),
                      (format, name, files, lines, notUnderstood, unread, corrections, remarks,
                       withTimeAndNode, withFacts, summarised))

/// Card::family of imported runs.
constexpr std::string_view importedFamily = "Imported";

/// Creates the payload of an imported run's first event: an ordinary Note that also carries the
/// report.
node::PayloadPtr reportPayload(const std::string& text, const ImportReport&);

/// Returns the import report, or nullopt if the run was not imported. Each call decodes the report
/// again.
std::optional<ImportReport> importReportOf(const Trace&);

} // namespace lightcone::trace
