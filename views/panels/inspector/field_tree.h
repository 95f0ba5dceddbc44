#pragma once

#include "views/common/theme/theme.h"

#include <QSet>
#include <QTreeView>

namespace lightcone::panels::inspector {

/// Shows a FieldModel at full height; the surrounding view scrolls. Changed rows are highlighted,
/// with the old value struck through at the right. Minor fields are hidden until a step changes
/// them or the user asks for all fields.
class FieldTree final : public QTreeView
{
    Q_OBJECT

public:
    explicit FieldTree(const common::theme::Theme& theme, QWidget* parent = nullptr);

    void setModel(QAbstractItemModel* model) override;

    void showAll(bool all);

    /// Returns how many minor fields are hidden, or would be hidden without showAll().
    [[nodiscard]] int minorFieldCount() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {100, sizeHint().height()}; }

signals:
    /// The user wants to filter by that field: "term", "==", "3".
    void filterRequested(const QString& path, const QString& value);

    /// The user wants to know why the field has its value.
    void historyRequested(const QString& path);

    /// minorFieldCount() may have changed.
    void minorFieldsChanged();

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                 const QModelIndex& index) const override;
    void drawBranches(QPainter* painter, const QRect& rect,
                      const QModelIndex& index) const override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void hideMinorFields();
    void refit();
    void expandLogs();
    void layOutColumns();
    [[nodiscard]] int nameWidth() const;
    [[nodiscard]] int rowsBelow(const QModelIndex& parent) const;

    const common::theme::Theme& m_theme;
    bool m_all = false;
};

} // namespace lightcone::panels::inspector
