#pragma once

#include "engine/explain/episodes/episode_text.h"
#include "engine/explain/incidents/cost_table.h"

namespace lightcone::explain::incidents {

/// An incident, formatted in the reader's language.
struct IncidentText
{
    struct Row
    {
        std::string time{}; ///< empty for a node's state
        std::string text{};
        std::vector<std::string> details{};
        describe::Tone tone = describe::Tone::Neutral;
        bool isFolded = false; ///< true if the row is hidden until the user expands the list
    };
    std::string headline{}; ///< the main impact, such as the length of the outage
    describe::Tone tone = describe::Tone::Bad;
    std::vector<std::string> summary{}; ///< one sentence for each other metric
    std::vector<Row> lines{}; ///< one row for each of Incident::lines
    std::string more{}; ///< "4 more"; empty if no line is folded
    std::string typical{};
};

struct CostTableText
{
    struct Row
    {
        std::string label{}; ///< "without the crash of n3"
        std::vector<std::string> cells{};
        EventId act{}; ///< set if the row omits only the fault or the load that this act begins
    };
    std::string conclusion{}; ///< the conclusion, or the reason why there are no rows
    std::vector<std::string> columns{};
    std::vector<Row> rows{};
    std::string seeds{}; ///< "8 other seeds agree."
};

IncidentText textOf(const Incident&, const trace::RunInfo&, const render::Vocabulary&);
CostTableText textOf(const Incident&, const CostTable&, const trace::RunInfo&,
                     const render::Vocabulary&);

/// Returns the lines below the headline as plain text for a terminal. `table` may be nullptr.
std::vector<std::string> plainLinesOf(const IncidentText&, const CostTableText* table,
                                      bool isUnfolded);

/// Return the names used in JSON, such as "staleReads", "loadRise", "tooLong" or "noneNeeded".
std::string_view toText(ImpactMetric);
std::string_view toText(IncidentEvent::Kind);
std::string_view toText(CostTable::State);
std::string_view toText(CostConclusion::Kind);

} // namespace lightcone::explain::incidents
