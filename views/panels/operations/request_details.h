#pragma once

#include "views/common/run/run_view.h"
#include "views/common/run/selection.h"
#include "views/common/theme/theme.h"

#include <QWidget>

#include <functional>

class QLabel;
class QScrollArea;
class QToolButton;

namespace lightcone::panels::operations {

/// Explains the selected request. While a node or a message is selected, the widget shows their
/// details instead, with a button that returns to the request.
class RequestDetails final : public QWidget
{
    Q_OBJECT

public:
    /// `canUndo` returns whether the run can be repeated without the fault of an Act event.
    RequestDetails(const common::theme::Theme& theme, common::run::RunView& run, QWidget& others,
                   std::function<bool(EventId)> canUndo, QWidget* parent);

signals:
    void faultRequested(lightcone::EventId event);
    void whatIfRequested(lightcone::EventId act);
    void copyRequested();
    /// The user wants to see the request's events, which `query` matches.
    void eventsRequested(const QString& query);

private:
    QWidget* makePage();
    void readSelection();
    void showRequest();
    void followLink(const QString& link);
    [[nodiscard]] QString link(const QString& target, const QString& text,
                               render::ColorRole color = render::ColorRole::Calm) const;
    [[nodiscard]] QString htmlOf(const explain::episodes::RequestText::Paragraph& part) const;
    [[nodiscard]] QString segmentsHtml() const;
    [[nodiscard]] QString offersHtml() const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QWidget& m_others;
    std::function<bool(EventId)> m_canUndo;
    common::run::Selection::RequestPtr m_request; ///< the request that m_requestText describes
    explain::episodes::RequestText m_requestText;
    QToolButton* m_back;
    QScrollArea* m_scroll;
    QLabel* m_title;
    QLabel* m_head;
    QLabel* m_segments;
    QLabel* m_offers;
};

} // namespace lightcone::panels::operations
