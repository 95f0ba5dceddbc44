#pragma once

#include "engine/render/causes/value_history.h"
#include "engine/session/stepping/step_summary.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"

#include <QObject>

#include <memory>
#include <optional>
#include <vector>

namespace lightcone::common::run {

/// *Why this value?*, as all views share it: the changes of one value up to the event at which the
/// user asked, and the trigger of the selected change. A worker searches backwards.
class ValueHistoryModel final : public QObject
{
    Q_OBJECT

public:
    struct Change
    {
        render::ValueChange change{};
        render::TriggerChain chain{};
        /// The headlines of the chain's events. A long chain has only its first and last ones.
        std::vector<session::StepHeadline> links{};
    };

    struct History
    {
        NodeId node{}; ///< none while no value is asked about
        QString name{}; ///< "n1.commitIndex"
        EventId askedAt{};
        std::vector<Change> changes{}; ///< newest first
        std::size_t selected = 0;
        std::uint64_t remaining = 0; ///< the number of events that have not been searched
        bool isSearching = false;
        bool isComplete = false; ///< true if `changes` has all changes since the trace's beginning
    };

    explicit ValueHistoryModel(RunView& run);

    /// Starts a search from the state that the nodes' picture shows of the value's node.
    void ask(render::ValueReference reference, const QString& name, EventId at);

    /// Searches on for further changes, after the search has found enough or was cancelled.
    void searchEarlier();
    void cancel();
    void clear();
    void select(std::size_t index);

    [[nodiscard]] const History& history() const { return *m_history; }

    /// Returns the selected change, or nullptr if there is none.
    [[nodiscard]] const Change* selectedChange() const;

signals:
    void changed();
    /// The user has asked about a value.
    void requested();
    /// selectedChange() has changed.
    void selectionChanged();

private:
    /// The state of one search. Only the worker's thread uses it, except to identify the search.
    struct Search
    {
        render::ValueHistorySearch finder;
        trace::TracePtr trace;
        std::shared_ptr<const trace::StateSource> states;
        EventId last;
        render::Vocabulary vocabulary;
        std::vector<render::ValueChange>
            unreported{}; ///< found, but not explained yet; oldest first
    };

    struct Job
    {
        std::shared_ptr<Search> search{}; ///< nullptr only ends the previous job
        std::size_t wanted = 0; ///< how many further changes to report
        std::uint64_t serial = 0;
    };

    bool work(Job& job);
    static Change explain(const Search& search, render::ValueChange change);

    RunView& m_run;
    TraceScoped<History> m_history{m_run};
    std::shared_ptr<Search> m_search;
    std::uint64_t m_serial = 0; ///< of the job that may go on searching
    std::unique_ptr<Worker<Job>> m_worker; ///< last, because its thread calls this object
};

} // namespace lightcone::common::run
