#pragma once

#include "engine/trace/trace.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/theme.h"
#include "views/panels/events/event_search.h"

#include <QAbstractTableModel>

#include <optional>
#include <vector>

namespace lightcone::panels::events {

/// The events of the current branch, or those that match a filter. Nothing is copied: a row is an
/// event number, and its texts are created on access.
class EventModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Number, Time, Node, Kind, Peer, Content, Cause, ColumnCount };
    enum Role {
        FilterRole = Qt::UserRole, ///< the filter for this cell: "to == n3"; may be empty
        EventRole, ///< the event's number
        BriefRole, ///< kind, peer and content in one text, for a narrow list
    };

    EventModel(const common::theme::Theme& theme, common::run::RunView& run,
               QObject* parent = nullptr);

    /// Sets the filter query; an empty filter matches everything. Returns the error of an invalid
    /// query.
    Result<void> setFilter(const QString& question);
    [[nodiscard]] const QString& filter() const { return m_filter; }

    /// Returns the filter's progress from 0 to 1, or nullopt if the filter is up to date.
    [[nodiscard]] std::optional<double> progress() const;

    /// The error from evaluating the query for an event; empty if there is none.
    [[nodiscard]] QString queryError() const
    {
        return QString::fromStdString(m_search.queryError());
    }

    [[nodiscard]] EventId eventAt(int row) const;

    /// Returns the row of an event, or of the last listed event before it. Returns -1 if there is
    /// none.
    [[nodiscard]] int rowOf(EventId event) const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

signals:
    void progressed();

private:
    struct MatchedRows
    {
        std::vector<std::uint64_t> matches{};
        std::uint64_t checked = 0; ///< all matches up to this event are known
        std::uint64_t all = 0; ///< the number of rows without a filter
    };

    void restart();
    void appendEvents(quint64 to);
    void fetchMatches();
    [[nodiscard]] QString cellText(EventId id, int column) const;
    [[nodiscard]] QString briefText(EventId id) const;
    [[nodiscard]] QString cellFilter(EventId id, int column) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QString m_filter;
    std::optional<analysis::query::Query> m_query;
    EventSearch m_search;
    common::run::TraceScoped<MatchedRows> m_rows{m_run};
};

} // namespace lightcone::panels::events
