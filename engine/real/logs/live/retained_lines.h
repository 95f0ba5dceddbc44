#pragma once

#include "engine/real/logs/live/followed_run.h"

namespace lightcone::real::logs {

/// What has come from one log since the last import.
struct LineBatch
{
    std::string lines{}; ///< as in Input::text
    std::vector<std::string> remarks{};
};
using LineBatches = std::map<std::string, LineBatch>;

/// The number of lines, where a long one counts as several.
std::uint64_t weightOfLines(std::string_view);

/// Keeps only the newest few.
void addLogRemark(std::vector<std::string>& remarks, std::string);

/// The lines of followed logs that are in memory. Each keeps its number when others are dropped.
class RetainedLines
{
public:
    struct Selection
    {
        std::uint64_t weight = 0; ///< the max for the newest lines, and again for the older ones
        Instant from{}; ///< the newest lines begin no earlier
        std::vector<EventId> pinned{};
    };

    void append(const LineBatches&);

    /// The newest lines, and the older ones around those events of their run that its states, story
    /// and checks rest on. Where these do not fit, the oldest go.
    [[nodiscard]] RetainedLines selected(const FollowedRun&, const Selection&) const;

    /// In the order of their names.
    [[nodiscard]] std::vector<InputFile> inputs() const;
    [[nodiscard]] std::uint64_t weight() const { return m_weight; }

    /// A log has nearly as many lines as a Place can count.
    [[nodiscard]] bool isNearLineLimit() const;

private:
    struct Log
    {
        LineBatch kept{};
        std::uint32_t count = 0; ///< with the dropped lines
    };

    std::map<std::string, Log> m_logs;
    std::uint64_t m_weight = 0;
    bool m_hasDropped = false;
};

} // namespace lightcone::real::logs
