#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QToolButton;

namespace lightcone::window {

/// The filter that the timeline, the events and the requests share, with the switch for the causal
/// cone. The bar stays open while the filter or the cone is in use, so that nothing is dimmed
/// without a visible reason.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    FilterBar(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent);

    /// Returns the button that opens and closes the bar. Closing removes the filter and the cone.
    [[nodiscard]] QToolButton& button() const { return *m_button; }

    /// Returns the last valid query, or an empty string if there is no filter.
    [[nodiscard]] const QString& query() const { return m_query; }
    void setQuery(const QString& query);
    void focusField();
    void dismiss();

signals:
    void queryChanged(const QString& query);
    /// The user has closed the bar.
    void dismissed();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void applyQuery();
    void resetForRun();
    void showError(const QString& sentence);

    common::run::RunView& m_run;
    QToolButton* m_button;
    QLineEdit* m_field;
    QToolButton* m_cone;
    QLabel* m_error;
    QString m_query;
};

} // namespace lightcone::window
