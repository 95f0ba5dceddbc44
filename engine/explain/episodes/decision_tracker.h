#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/episodes/decisive_step.h"
#include "engine/render/algorithm/step_facts.h"
#include "engine/render/boards/chosen_values.h"
#include "engine/trace/losses.h"

#include <map>
#include <optional>

namespace lightcone::explain::episodes {

/// Collects the decisive steps of a growing trace: all of them while there is no load, and only the
/// unusual ones under load.
class DecisionTracker
{
public:
    explicit DecisionTracker(const analysis::requests::RequestAnalysis&);

    /// Call this for each event, after the request analysis has observed the event.
    void handleEvent(EventId, const trace::Event&);

    /// Collects the steps up to `last`, which handleEvent() must have seen.
    void collectUpTo(EventId last);

    /// Returns the collected steps that overlap [from, to]. Reads the states only for the listed
    /// steps, and once for each. `states` may be nullptr.
    [[nodiscard]] DecisiveSteps stepsBetween(Instant from, Instant to,
                                             const trace::StateSource* states) const;

private:
    struct Entry
    {
        render::StepFact fact{};
        std::string_view name{};
        NodeId node{};
        Instant at{};
        Instant lastAt{};
    };

    struct EntryTexts
    {
        render::FactTexts texts{};
        render::BoundTemplate remark{};
    };

    void handleAct(const trace::Event&);
    [[nodiscard]] Entry entryOf(render::StepFact, std::string_view name, NodeId) const;
    [[nodiscard]] Entry entryOf(const analysis::requests::RegressedRead&) const;
    void add(Entry);
    void addLostWrites(DecisiveSteps&, Instant from, Instant to) const;
    void bindTexts(const std::vector<std::size_t>& indices, const trace::StateSource*) const;

    const analysis::requests::RequestAnalysis* m_analysis;
    const trace::Trace* m_trace;
    render::ChosenReader m_chosen;
    bool m_isUnderLoad;
    Instant m_loadEnds = Instant::min();
    EventId m_collected{};
    std::size_t m_regressedReads = 0; ///< the number of those that are collected
    std::vector<Entry> m_pending; ///< the facts after `m_collected` that are no rules
    std::vector<Entry> m_entries;
    /// The index of the entry that takes a rule's next repeat.
    std::map<std::string_view, std::size_t> m_repeated;
    mutable std::map<std::size_t, EntryTexts> m_texts; ///< by the index of the entry
    /// The lost writes, which a later step can restore, and the list from which they were made.
    mutable std::vector<render::StepFact> m_lostWrites;
    mutable std::vector<trace::WriteLoss> m_losses;
};

} // namespace lightcone::explain::episodes
