#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/replay/what_if.h"

namespace lightcone::explain::incidents {

/// What an incident cost as it ran, and in reruns without its suspects.
struct CostTable
{
    enum class State : std::uint8_t { Measuring, Done, TooLong, NotRepeatable };
    State state = State::Measuring;
    std::string problem{}; ///< why it is not repeatable

    /// For each row, the indices of the suspects that it leaves out. The first row leaves out none,
    /// and the last one all.
    std::vector<std::vector<std::size_t>> rows{};
    /// The impact in each row: first with the run's own seed, and then with the seeds 1, 2, …
    std::vector<std::vector<Impact>> seeds{};
    friend bool operator==(const CostTable&, const CostTable&) = default;
};

/// What a table shows.
struct CostConclusion
{
    enum class Kind : std::uint8_t {
        NoWorse, ///< than without any suspect
        Chance, ///< other seeds do not confirm a difference
        Needed, ///< without any one of `needed`, less than a quarter of the harm is left
        NoneNeeded,
        Together, ///< there are too many suspects to leave out each
    };
    Kind kind = Kind::NoWorse;
    ImpactMetric column = ImpactMetric::Errors; ///< the gravest one that shows harm
    bool coversAllImpact =
        false; ///< the same holds of the other columns, and of nearly the whole figure
    std::vector<std::size_t> needed{}; ///< indices of suspects
    std::size_t agreeing = 0; ///< of the other seeds
};

constexpr std::size_t otherSeeds = 8;
constexpr std::size_t maxSuspectRows = 6;
/// Of all reruns of one incident together. Each counts with the events before the incident.
constexpr std::uint64_t maxRerunEvents = 4'000'000;

/// Whether reruns can tell what it cost.
inline bool hasCostTable(const Incident& incident)
{
    return incident.isSimulated && !incident.suspects.empty();
}

/// Whether a table of the one is also that of the other, which is of the same trace.
inline bool shareCostTable(const Incident& one, const Incident& other)
{
    return one.range == other.range && one.impact == other.impact
        && std::ranges::equal(one.suspects, other.suspects, {}, &SuspectedFault::acts,
                              &SuspectedFault::acts);
}

/// The columns in which some row has harm. With none, or under a closed load, the successes too.
std::vector<ImpactMetric> columnsOf(const Incident&, const CostTable&);

/// The table must have its first seed.
CostConclusion conclusionOf(const Incident&, const CostTable&);

/// Fills a table, one rerun at a time. The result does not depend on the machine.
class CostTableBuilder
{
public:
    /// The incident must have suspects. `source` is the simulation behind the run, or the reason
    /// why there is none.
    CostTableBuilder(const session::RunPrefix&, const Result<session::ResumableRun>& source,
                     const Incident&);

    /// Does nothing once the state is not Measuring, and changes nothing if it is cancelled.
    void step(const Progress& = {});

    [[nodiscard]] const CostTable& table() const { return m_table; }

private:
    ImpactRange m_range;
    std::vector<SuspectedFault> m_suspects;
    std::optional<session::IntervalReplayer> m_reruns;
    CostTable m_table;
    std::vector<Impact> m_seed; ///< the rows so far of the next seed
    std::uint64_t m_eventsLeft = maxRerunEvents;
    std::uint64_t m_eventsOfRow = 0; ///< in the run as it was
};

/// Measures a whole table. `grown` hears of each further seed.
CostTable costTableOf(const session::RunPrefix&, const Incident&, const Progress& = {},
                      const std::function<void(const CostTable&)>& grown = {});

} // namespace lightcone::explain::incidents
