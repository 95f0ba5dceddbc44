#pragma once

#include "engine/real/logs/text/mapping.h"

#include <map>

namespace lightcone::real::logs {

/// Finds what the keys of JSON lines mean, by their names and their values.
class JsonKeyGuesser
{
public:
    /// False if the line is no JSON object.
    bool add(std::string_view line);

    /// The time, the topic and the text; none without a text.
    [[nodiscard]] std::vector<MeaningAssignment> loggerFields() const;

    /// needsNode: no files or prefixes tell the nodes apart.
    [[nodiscard]] std::vector<MeaningAssignment> allFields(bool needsNode) const;

private:
    struct Key
    {
        std::string path;
        std::size_t values = 0;
        std::size_t roles = 0; ///< of the values
        std::size_t counts = 0;
    };

    void addValue(std::string_view path, std::string_view written);
    [[nodiscard]] const Key* usualKeyFor(std::string_view meaning) const;
    [[nodiscard]] std::vector<MeaningAssignment>
    raftFields(std::string_view meaning, std::string_view names, std::size_t Key::*fitting) const;

    std::map<std::string, Key> m_keys; ///< by the path in lower case
    std::string m_dated; ///< the first path with a date
    bool m_hasCandidates = false; ///< among the values
    bool m_speaksOfLeaders = false;
};

} // namespace lightcone::real::logs
