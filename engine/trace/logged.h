#pragma once

#include "engine/core/time.h"
#include "engine/describe/described.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// What a run that was read from other people's files knows of these files. Payloads carry it, so
/// it is the same after saving and opening.
namespace lightcone::trace {

/// Where an event comes from. It is the last field of the event's payload, named `loggedField`.
struct Logged
{
    std::string file{};
    std::uint64_t line = 0; ///< from 1; 0 if the event is about the whole file
    std::string topic{};
    std::string text{}; ///< what the line says; a stack trace makes it several lines
    bool inferred = false; ///< no line says this event; `line` is the one that suggests it
    Duration moved{}; ///< how much later the event stands than its own time stamp says
};
BOOST_DESCRIBE_STRUCT(Logged, (), (file, line, topic, text, inferred, moved))

constexpr std::string_view loggedField = "logged";

/// The tone of that field's shape at both ends of an arrow that is inferred.
constexpr describe::Tone inferredTone = describe::Tone::Busy;

/// Whether the payloads of this shape end with a Logged.
bool carriesLogged(const describe::Shape&);

/// Nothing for events that no file gave.
std::optional<Logged> logSourceOf(const Event&);

/// Whether the link from this event's cause to it is a guess; for a Send or a Deliver, whether the
/// message's arrow is.
bool isInferred(const Trace&, EventId);

struct UnreadLine
{
    std::string file{};
    std::uint64_t line = 0;
    std::string text{};
};
BOOST_DESCRIBE_STRUCT(UnreadLine, (), (file, line, text))

/// How the times of one node were corrected, so that no effect stands before its cause.
struct ClockCorrection
{
    std::string node{};
    Duration shift{}; ///< added to all of its times
    std::uint64_t events = 0; ///< that were moved further, each by itself
    Duration most{}; ///< the largest of these moves
};
BOOST_DESCRIBE_STRUCT(ClockCorrection, (), (node, shift, events, most))

/// What an import has read, and what it has not.
struct ImportReport
{
    std::string format{}; ///< "a ShiViz log"
    std::string name{}; ///< of this run among those of its files; may be empty
    std::vector<std::string> files{};
    std::uint64_t lines = 0; ///< without empty ones
    std::uint64_t notUnderstood = 0;
    std::vector<UnreadLine> unread{}; ///< the first `maxUnread` of those
    std::vector<ClockCorrection> corrections{};
    std::vector<std::string> remarks{}; ///< one sentence each: a file was left out, or is cut

    // Release 0.3 has not stored these.
    std::optional<std::uint64_t> withTimeAndNode{}; ///< of the lines
    std::optional<std::uint64_t> withFacts{}; ///< lines that gave a role, term, vote or message
    bool summarised = false; ///< Say events hold its elections

    static constexpr std::size_t maxUnread = 10'000;
};
BOOST_DESCRIBE_STRUCT(ImportReport, (),
                      (format, name, files, lines, notUnderstood, unread, corrections, remarks,
                       withTimeAndNode, withFacts, summarised))

/// Card::family of imported runs.
constexpr std::string_view importedFamily = "Imported";

/// The first event of an imported run: a Note that reads like any other, with the report.
node::PayloadPtr reportPayload(const std::string& text, const ImportReport&);

/// Nothing if the run was not imported. It is decoded at each call.
std::optional<ImportReport> importReportOf(const Trace&);

} // namespace lightcone::trace
