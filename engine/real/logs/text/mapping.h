#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// Assigns a value to a meaning, such as role = leader. In Mapping::fields, the value is a path in
/// a JSON object.
struct MeaningAssignment
{
    std::string meaning;
    std::string value;
    bool isGuess = false; ///< true if the field can make a rule suspect, but never violated

    friend bool operator==(const MeaningAssignment&, const MeaningAssignment&) = default;
};

/// A pattern that is searched in each line. The names of its groups are meanings.
struct MappingRule
{
    std::string pattern;
    std::vector<MeaningAssignment> sets{}; ///< further meanings that a match sets: role = leader
    std::string cause{}; ///< the cause of an election that a match indicates, if any: "shutdown"
    bool isGuess = false; ///< true if a match can make a Raft rule suspect, but never violated

    friend bool operator==(const MappingRule&, const MappingRule&) = default;
};

/// Describes how to parse a text log or JSON lines. See resources/manual/reference/mapping.md.
struct Mapping
{
    std::string name{};

    /// The line formats: patterns with the groups time, node, topic and text. The first format that
    /// matches is used. A format that contains "\n" matches several lines.
    std::vector<std::string> lines{};

    std::vector<MeaningAssignment> fields{}; ///< for JSON objects that match no line format
    std::vector<MappingRule> rules{};
    /// Patterns of lines that count as parsed, but produce no events.
    std::vector<std::string> ignored{};
    /// The pattern of a line that begins another run; its group `name` names the run.
    std::string run{};
    /// The pattern of a line that ends a run; later lines belong to the next run.
    std::string end{};
    /// The prefix for node names that are only a number: "S"; if empty, "n" is used.
    std::string nodePrefix{};
    Duration unit{}; ///< the unit of numeric timestamps; if zero, the unit is guessed
    bool oneClock = false; ///< true if all nodes use the same clock
    bool checksRaft = true; ///< true to check Raft's rules if the mapping uses Raft's meanings
    bool checksOnlyLeaders = false; ///< true to check only "one leader per term"
    std::string epoch{}; ///< the system's word for a term
    std::string groups{}; ///< the meaning that tells Raft groups apart; each group becomes a run
    /// If true, a line without a node belongs to the node of the surrounding lines.
    bool nearbyNodes = false;

    friend bool operator==(const Mapping&, const Mapping&) = default;
};

/// A group name with a predefined meaning in a pattern. A group with any other name sets a field of
/// the node's state.
struct Meaning
{
    std::string_view name; ///< "to"
    std::string_view text; ///< completes "this is …": "the receiver"
};
std::vector<Meaning> meanings();

/// Parses a mapping, and compiles its patterns. An error has the file, line and column.
Result<Mapping> parseMapping(std::string_view text, const std::string& file = {});
Result<Mapping> readMapping(const std::string& path);

/// Returns the mapping as text that parseMapping() can read.
std::string mappingText(const Mapping&);
Result<void> writeMapping(const Mapping&, const std::string& path);

} // namespace lightcone::real::logs
