#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/search/experiment/summary_text.h"
#include "engine/session/replay/run_prefix.h"

/// "What would have helped?": the settings under which an incident does less harm.
namespace lightcone::search::experiment {

/// The seeds after the run's own one that choose the finalists. Later ones confirm them.
constexpr std::size_t screeningSeeds = 3;

/// What a setting costs without faults.
inline constexpr std::array costMeasures{
    analysis::metrics::Measure::WaitP50, analysis::metrics::Measure::WaitP99,
    analysis::metrics::Measure::FailedShare, analysis::metrics::Measure::MessagesPerOperation};

/// One value of one setting, or the unchanged settings.
struct Mitigation
{
    /// A graver harm that it adds.
    enum class Drawback : std::uint8_t { None, BrokenChecks, LostWrites, StaleReads, Unserved };

    Variable variable{};
    std::string value{};
    std::string scenario{}; ///< with the run's own seed
    explain::incidents::Impact impact{}; ///< in that run
    Drawback drawback = Drawback::None;

    double meanImpact = 0; ///< over the fresh seeds
    std::size_t wins = 0; ///< the fresh seeds in which it does less harm than the baseline
    std::size_t losses = 0;
    bool isConfirmed = false; ///< by the sign test on them

    /// Means over the run's own seed and the screening seeds.
    std::array<std::optional<double>, costMeasures.size()> costs{};
};

struct MitigationResults
{
    explain::incidents::ImpactMetric impactMetric = explain::incidents::ImpactMetric::Errors;
    explain::incidents::ImpactRange range{}; ///< the incident's, or the beginning of a long one
    bool isShortened = false;
    bool isDone = false;

    Mitigation baseline{};
    std::vector<Mitigation> ranked{}; ///< confirmed ones first, and then by the harm that they save
    std::vector<Mitigation> rejected{}; ///< they lessen this harm, but have a drawback
    std::size_t freshSeeds = 0;

    std::vector<Variable> tried{}; ///< the settings that changed the run
    std::size_t withoutEffect = 0; ///< the other settings
    std::vector<Variable> untried{}; ///< with none of their values could the run be repeated
    std::vector<std::string> leftOut{}; ///< acts on single messages

    [[nodiscard]] const Mitigation* winner() const
    {
        return !ranked.empty() && ranked.front().isConfirmed ? &ranked.front() : nullptr;
    }
};

/// Uses all processors; the result does not depend on their number. All threads ask `cancelled`.
/// `grown` hears of each intermediate result, on the calling thread.
Result<MitigationResults>
findMitigations(const session::RunPrefix&, const explain::incidents::Incident&, const Progress&,
                const std::function<void(const MitigationResults&)>& grown);

struct MitigationsText
{
    struct Row
    {
        std::string label{}; ///< "election time-out: 75 ms instead of 150 ms"
        std::string meaning{}; ///< of the setting
        std::string caveat{};
        std::vector<std::string> cells{};
    };
    std::string conclusion{};
    std::string impactHeading{}; ///< above the first columns
    std::string costHeading{}; ///< above those of the costMeasures
    std::vector<std::string> columns{};
    std::vector<Row> rows{}; ///< the baseline, and then MitigationResults::ranked
    std::vector<std::string> remarks{};
};

MitigationsText mitigationsText(const MitigationResults&, const TextTranslator&);

} // namespace lightcone::search::experiment
