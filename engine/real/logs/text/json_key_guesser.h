#pragma once

#include "engine/real/logs/text/mapping.h"

#include <map>

namespace lightcone::real::logs {

/// Guesses the meanings of the keys in JSON lines, from the keys' names and values.
class JsonKeyGuesser
{
public:
    /// Adds a sample line. Returns false if the line is not a JSON object.
    bool add(std::string_view line);

    /// Returns the keys for the time, the topic and the text. The result is empty if no key holds
    /// the text.
    [[nodiscard]] std::vector<MeaningAssignment> loggerFields() const;

    /// Returns all keys with a guessed meaning. `needsNode` is true if neither files nor line
    /// prefixes tell the nodes apart.
    [[nodiscard]] std::vector<MeaningAssignment> allFields(bool needsNode) const;

private:
    struct Key
    {
        std::string path;
        std::size_t values = 0;
        std::size_t roles = 0; ///< how many of the values name a role
        std::size_t counts = 0;
    };

    void addValue(std::string_view path, std::string_view written);
    [[nodiscard]] const Key* usualKeyFor(std::string_view meaning) const;
    [[nodiscard]] std::vector<MeaningAssignment>
    raftFields(std::string_view meaning, std::string_view names, std::size_t Key::* fitting) const;

    std::map<std::string, Key> m_keys; ///< keyed by the path in lower case
    std::string m_dated; ///< the first path whose value is a date
    bool m_hasCandidates = false; ///< true if a value names the candidate role
    bool m_speaksOfLeaders = false;
};

} // namespace lightcone::real::logs
