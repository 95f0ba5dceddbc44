#pragma once

#include "engine/analysis/query/moment.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"
#include "views/panels/timeline/canvas.h"

#include <QTimer>
#include <QWidget>

#include <memory>
#include <vector>

namespace lightcone::panels::timeline {

/// A row below the timeline, on the same axis, whose bars show when a watched condition holds.
class WatchRow final : public QWidget
{
    Q_OBJECT

public:
    WatchRow(const common::theme::Theme& theme, common::theme::Cursor& cursor,
             common::run::RunView& run, const Canvas& canvas, analysis::query::Query query);

    [[nodiscard]] const std::string& text() const { return m_query.text(); }
    [[nodiscard]] const std::vector<analysis::query::MatchInterval>& periods() const
    {
        return m_found->periods;
    }

    /// Whether the condition has been evaluated for all events.
    [[nodiscard]] bool isUpToDate() const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The next range of events to evaluate, and the matches found in it.
    struct ChunkJob
    {
        trace::TracePtr trace;
        std::shared_ptr<const trace::StateSource> states;
        EventId after;
        EventId last;
        std::uint64_t version = 0;
        /// Begins with the last known interval.
        std::vector<analysis::query::MatchInterval> periods{};
        std::string problem{};
    };

    struct WatchResult
    {
        std::vector<analysis::query::MatchInterval> periods{};
        std::string problem{};
        EventId checked{};
    };

    void restart();
    void submitNextChunk();
    bool evaluateChunk(ChunkJob& part);
    void receiveChunk(const ChunkJob& part);
    void paintBars(QPainter& painter) const;
    void goTo(const analysis::query::MatchInterval& period);
    [[nodiscard]] double xOf(EventId event) const;

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    const Canvas& m_canvas;
    const analysis::query::Query m_query;
    common::run::TraceScoped<WatchResult> m_found{m_run};
    std::uint64_t m_version = 0;
    bool m_isSubmitted = false;
    QTimer m_later;
    common::run::Worker<ChunkJob> m_worker; ///< last, because its thread uses the members above
};

} // namespace lightcone::panels::timeline
