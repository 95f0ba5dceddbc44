#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/trace.h"

#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

namespace lightcone::cli {

/// Prints a story while it grows. A new episode is named at once. Its lines follow when they have
/// stopped changing, and none is printed twice.
class EpisodeFeed
{
public:
    EpisodeFeed(std::ostream& out, bool asJson)
        : m_out(out)
        , m_asJson(asJson)
    {
    }

    /// clock: any that goes on in real time. isLast: print what is left, settled or not.
    void printUpdates(const explain::episodes::EpisodeLog&, const trace::Trace&, Duration clock,
                      bool isLast);

private:
    struct PrintedLines
    {
        std::set<std::string> printed{};
        std::map<std::string, Duration> waiting{}; ///< since when a text has been the same
    };

    void printEpisode(const explain::episodes::Episode&, const trace::Trace&,
                      const std::string& key, PrintedLines&);
    void printCurrentState(const explain::episodes::EpisodeLog&, const trace::Trace&);
    [[nodiscard]] bool isSettled(Duration since) const;

    std::ostream& m_out;
    bool m_asJson;
    Duration m_clock{};
    bool m_isLast = false;
    std::map<std::string, PrintedLines> m_printedLines;
    std::string m_newest; ///< the key of the episode whose lines are at the end of the output
    std::vector<std::string> m_present; ///< its sentences, without what grows all the time
    Duration m_presentSince{};
    std::vector<std::string> m_printedPresent;
    std::vector<std::string> m_conditions;
};

} // namespace lightcone::cli
