#pragma once

#include "engine/real/logs/live/followed_run.h"

namespace lightcone::real::logs {

/// The lines and remarks that have arrived from one log since the last import.
struct LineBatch
{
    std::string lines{}; ///< in the same form as InputFile::text
    std::vector<std::string> remarks{};
};
using LineBatches = std::map<std::string, LineBatch>;

/// Returns the number of lines in the text, counting a long line as several.
std::uint64_t weightOfLines(std::string_view);

/// Appends a remark, and keeps only the newest few remarks.
void addLogRemark(std::vector<std::string>& remarks, std::string);

/// The lines of followed logs that are kept in memory. A line keeps its number when other lines are
/// dropped.
class RetainedLines
{
public:
    struct Selection
    {
        /// The max weight of the newest lines, and separately of the older lines.
        std::uint64_t weight = 0;
        Instant from{}; ///< lines before this time count as older lines
        std::vector<EventId> pinned{};
    };

    void append(const LineBatches&);

    /// Returns the lines to keep: the newest lines, and the older lines around those events that
    /// the run's states, episodes and checks depend on. If these exceed the weight, the oldest are
    /// dropped.
    [[nodiscard]] RetainedLines selected(const FollowedRun&, const Selection&) const;

    /// Returns the logs as inputs for an import, sorted by name.
    [[nodiscard]] std::vector<InputFile> inputs() const;
    [[nodiscard]] std::uint64_t weight() const { return m_weight; }

    /// Returns true if a log has nearly as many lines as LineLocation::line can count.
    [[nodiscard]] bool isNearLineLimit() const;

private:
    struct Log
    {
        LineBatch kept{};
        std::uint32_t count = 0; ///< the number of lines, including the dropped ones
    };

    std::map<std::string, Log> m_logs;
    std::uint64_t m_weight = 0;
    bool m_hasDropped = false;
};

} // namespace lightcone::real::logs
