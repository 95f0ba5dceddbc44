#pragma once

#include "engine/real/programs/module.h"
#include "engine/render/drawing/highlight.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/run/worker.h"
#include "views/common/theme/theme.h"

#include <QComboBox>
#include <QLabel>
#include <QListWidget>
#include <QScrollArea>
#include <QTimer>
#include <QWidget>

#include <optional>

namespace lightcone::pages::programs {

/// Draws a ValueTree. The widget fills its scroll area, and grows if the boxes need more space.
class ValueTreeView final : public QWidget
{
    Q_OBJECT

public:
    ValueTreeView(const common::theme::Theme& theme, QWidget* parent);

    void setTree(const real::programs::ValueTree& tree, std::optional<std::size_t> chosen);
    [[nodiscard]] const render::Drawing& drawing() const { return m_drawing; }

signals:
    void stepChosen(int step);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void layOut();
    [[nodiscard]] std::optional<std::size_t> stepAt(QPointF at) const;

    const common::theme::Theme& m_theme;
    real::programs::ValueTree m_tree;
    std::optional<std::size_t> m_chosen;
    render::Drawing m_drawing;
};

/// Follows one value through a run of programs: a tree, and a sentence for each of its boxes.
class FollowValuePanel final : public QWidget
{
    Q_OBJECT

public:
    FollowValuePanel(const common::theme::Theme& theme, common::theme::Cursor& cursor,
                     common::run::RunView& run, QWidget* parent);

    /// Follows `value` if a client has sent it, and otherwise the first value that went wrong. The
    /// cursor then moves to the cause.
    void followValue(std::optional<std::int64_t> value);

    /// Discards the value tree of the previous run.
    void clear();

    [[nodiscard]] const std::optional<real::programs::ValueTree>& valueTree() const
    {
        return *m_valueTree;
    }

signals:
    /// The tree that followValue() requested is now shown.
    void valueTreeShown();
    void highlightChanged(const render::Highlight& highlight);

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum class FollowTrigger : std::uint8_t { Offered, Typed, Grown };

    struct FollowJob
    {
        trace::TracePtr trace;
        EventId last;
        std::optional<std::int64_t> value;
        FollowTrigger why = FollowTrigger::Offered;
        std::uint64_t number = 0;
    };

    QLayout* makeHead();
    void clearValueTree();
    void submitJob(std::optional<std::int64_t> value, FollowTrigger why);
    void receiveValueTree(const FollowJob& order, const Result<real::programs::ValueTree>& tree);
    void listValues();
    void listSteps();
    void showInterval();
    void selectRow(int row);
    void chooseStep(std::size_t step);

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    QLabel* m_what;
    QComboBox* m_values;
    QLabel* m_count;
    QLabel* m_headline;
    QScrollArea* m_scroll;
    ValueTreeView* m_view;
    QListWidget* m_steps;
    QLabel* m_evidence;
    QTimer m_again;
    common::run::TraceScoped<std::optional<real::programs::ValueTree>> m_valueTree{m_run};
    /// The value of the newest tree; kept when the branch changes.
    std::optional<std::int64_t> m_value;
    std::uint64_t m_jobCount = 0;
    std::uint64_t m_events = 0; ///< the run's event count when the last job was submitted
    common::run::Worker<FollowJob> m_worker; ///< last, because its thread calls this object
};

} // namespace lightcone::pages::programs
