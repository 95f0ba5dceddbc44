#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/trace/trace.h"

#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

namespace lightcone::cli {

/// Prints an episode log while it grows. A new episode's title is printed at once. Its lines follow
/// when they have stopped changing, and no line is printed twice. The impact on clients is printed
/// with its incident, whenever that has stopped changing.
class EpisodeFeed
{
public:
    EpisodeFeed(std::ostream& out, bool asJson)
        : m_out(out)
        , m_asJson(asJson)
    {
    }

    /// Prints what is new. `clock` is any clock that advances in real time. With `isLast`, also
    /// prints the lines that have not settled yet.
    void printUpdates(const explain::episodes::EpisodeLog&, const explain::incidents::RunOutline&,
                      const trace::Trace&, Duration clock, bool isLast);

private:
    struct PrintedLines
    {
        std::set<std::string> printed{};
        std::map<std::string, Duration> waiting{}; ///< since when each text has been unchanged
    };

    void printEpisode(const explain::episodes::Episode&, const trace::Trace&,
                      const std::string& key, PrintedLines&);
    void printIncident(const explain::incidents::Incident&, const trace::Trace&, PrintedLines&);
    void printCurrentState(const explain::episodes::EpisodeLog&, const trace::Trace&);
    [[nodiscard]] bool isSettled(Duration since) const;

    std::ostream& m_out;
    bool m_asJson;
    Duration m_clock{};
    bool m_isLast = false;
    std::map<std::string, PrintedLines> m_printedLines;
    std::string m_newest; ///< the key of the episode whose lines are at the end of the output
    std::vector<std::string> m_present; ///< the cluster's status, without the ever-growing metrics
    Duration m_presentSince{};
    std::vector<std::string> m_printedPresent;
    std::vector<std::string> m_conditions;
};

} // namespace lightcone::cli
