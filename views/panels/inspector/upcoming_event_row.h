#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/inspector/check_model.h"

#include <QFrame>
#include <QLabel>
#include <QToolButton>

#include <functional>

namespace lightcone::panels::inspector {

/// One possible next event on one line, with its commands.
class UpcomingEventRow final : public QFrame
{
    Q_OBJECT

public:
    struct RowAction
    {
        QString text;
        QString hint;
        std::function<void()> callback;
        bool possible = true;
    };

    explicit UpcomingEventRow(const common::theme::Theme& theme, QWidget* parent = nullptr);

    void setContent(render::ColorRole color, const QString& what, const QString& when,
                    const std::vector<RowAction>& interventions);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void elide();

    const common::theme::Theme& m_theme;
    QLabel* m_dot;
    QLabel* m_what;
    QLabel* m_when;
    std::vector<QToolButton*> m_buttons;
    QString m_text;
    render::ColorRole m_color = render::ColorRole::Muted;
};

/// Shows whether one invariant holds, or where it was violated.
class CheckLine final : public QFrame
{
    Q_OBJECT

public:
    explicit CheckLine(const common::theme::Theme& theme, QWidget* parent = nullptr);

    void setContent(const QString& name, const QString& text, CheckModel::State state,
                    const QString& where);

signals:
    void clicked();

private:
    const common::theme::Theme& m_theme;
    QLabel* m_icon;
    QLabel* m_name;
    QToolButton* m_where;
};

} // namespace lightcone::panels::inspector
