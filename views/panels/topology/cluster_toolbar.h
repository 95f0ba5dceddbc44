#pragma once

#include "views/common/theme/theme.h"

#include <QWidget>

#include <vector>

class QMenu;
class QShortcut;
class QToolButton;

namespace lightcone::panels::topology {

/// What the next click in the picture of the nodes does.
enum class FaultTool : std::uint8_t { None, Crash, Cut, Partition, Slow };

/// The row of buttons above the nodes. The buttons' positions depend only on the toolbar's width.
class ClusterToolbar final : public QWidget
{
    Q_OBJECT

public:
    ClusterToolbar(const common::theme::Theme& theme, QWidget* parent);

    [[nodiscard]] FaultTool tool() const { return m_tool; }
    void setTool(FaultTool tool);
    [[nodiscard]] QToolButton& buttonOf(FaultTool tool) const;

    /// Disables the tools, unless the reason is empty.
    void setWhyDisabled(const QString& reason);

    void setRepairAction(QAction* action);
    /// Puts a widget at the right end.
    void setTrailingWidget(QWidget* widget);

    /// Adds an entry for each button that a narrow toolbar has no room for.
    void addHiddenButtonsTo(QMenu& menu) const;

signals:
    void toolChanged();
    /// `at` is in screen coordinates.
    void menuRequested(QPoint at);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QToolButton* makeButton(const QString& text);
    [[nodiscard]] static QString tooltipOf(FaultTool tool);
    void arrange();

    const common::theme::Theme& m_theme;
    FaultTool m_tool = FaultTool::None;
    std::vector<QToolButton*> m_buttons; ///< the tools in the order of FaultTool, then Repair all
    QToolButton* m_more = nullptr;
    QWidget* m_trailing = nullptr;
    QShortcut* m_escape;
    QString m_whyDisabled;
};

} // namespace lightcone::panels::topology
