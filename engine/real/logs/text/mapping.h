#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// Gives a meaning a value. In Mapping::fields the value is a path in a JSON object.
struct MeaningAssignment
{
    std::string meaning;
    std::string value;
    bool isGuess = false; ///< a field that gives at most a suspicion

    friend bool operator==(const MeaningAssignment&, const MeaningAssignment&) = default;
};

/// A pattern that is searched in each line. Its named groups are meanings.
struct MappingRule
{
    std::string pattern;
    std::vector<MeaningAssignment> sets{}; ///< what a match means besides: role = leader
    std::string cause{}; ///< of an election, if a match tells one: "shutdown"
    bool isGuess = false; ///< what it reads gives at most a suspicion

    friend bool operator==(const MappingRule&, const MappingRule&) = default;
};

/// How to read a text log, or JSON lines. resources/manual/reference/mapping.md is its manual.
struct Mapping
{
    std::string name{};

    /// The forms of a line, with the groups time, node, topic and text. The first that matches
    /// counts. A form with "\n" reads several lines.
    std::vector<std::string> lines{};

    std::vector<MeaningAssignment> fields{}; ///< for JSON objects that fit no form
    std::vector<MappingRule> rules{};
    std::vector<std::string> ignored{}; ///< lines that are understood, and are no events
    std::string run{}; ///< a line that begins another run; its group `name` names it
    std::string end{}; ///< a line that ends a run; what follows it belongs to the next one
    std::string nodePrefix{}; ///< stands before nodes that are only a number: "S"; empty: "n"
    Duration unit{}; ///< of times that are numbers; zero: guessed
    bool oneClock = false; ///< all nodes read the same clock
    bool checksRaft = true; ///< by Raft's rules, where Raft's meanings are used
    bool checksOnlyLeaders = false; ///< by the rule of one leader a term
    std::string epoch{}; ///< the system's word for a term
    std::string groups{}; ///< the meaning that tells Raft groups apart; each is a run
    bool nearbyNodes = false; ///< a line without a node belongs to that of the lines around it

    friend bool operator==(const Mapping&, const Mapping&) = default;
};

/// What a named group can say. Any other name is a field of the node's state.
struct Meaning
{
    std::string_view name; ///< "to"
    std::string_view text; ///< after "this is": "the receiver"
};
std::vector<Meaning> meanings();

/// Also compiles the patterns. The error has file, line and column.
Result<Mapping> parseMapping(std::string_view text, const std::string& file = {});
Result<Mapping> readMapping(const std::string& path);

/// parseMapping() reads it back.
std::string mappingText(const Mapping&);
Result<void> writeMapping(const Mapping&, const std::string& path);

} // namespace lightcone::real::logs
