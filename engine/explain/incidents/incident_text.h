#pragma once

#include "engine/explain/episodes/episode_text.h"
#include "engine/explain/incidents/cost_table.h"

namespace lightcone::explain::incidents {

/// An incident in the reader's language.
struct IncidentText
{
    struct Row
    {
        std::string time{}; ///< empty for a state
        std::string text{};
        std::vector<std::string> details{};
        describe::Tone tone = describe::Tone::Neutral;
        bool isFolded = false; ///< shown only on request
    };
    std::string headline{}; ///< "No answers for 3.3 s"
    describe::Tone tone = describe::Tone::Bad;
    std::vector<std::string> summary{}; ///< the other figures, a sentence each
    std::vector<Row> lines{}; ///< one for each of Incident::lines
    std::string more{}; ///< "4 more"; empty if no line is folded
    std::string typical{};
};

struct CostTableText
{
    struct Row
    {
        std::string label{}; ///< "without the crash of n3"
        std::vector<std::string> cells{};
        EventId act{}; ///< if it leaves out only that one
    };
    std::string conclusion{}; ///< or why there are no rows
    std::vector<std::string> columns{};
    std::vector<Row> rows{};
    std::string seeds{}; ///< "8 other seeds agree."
};

IncidentText textOf(const Incident&, const trace::RunInfo&, const render::Vocabulary&);
CostTableText textOf(const Incident&, const CostTable&, const trace::RunInfo&,
                     const render::Vocabulary&);

/// For a terminal: the lines below the headline. `table` may be nullptr.
std::vector<std::string> plainLinesOf(const IncidentText&, const CostTableText* table,
                                      bool isUnfolded);

/// The words of JSON: "staleReads", "loadRise", "tooLong", "noneNeeded".
std::string_view toText(ImpactMetric);
std::string_view toText(IncidentEvent::Kind);
std::string_view toText(CostTable::State);
std::string_view toText(CostConclusion::Kind);

} // namespace lightcone::explain::incidents
