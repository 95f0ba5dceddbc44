#include "views/panels/inspector/field_tree.h"

#include "views/panels/inspector/field_model.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace lightcone::panels::inspector {

using common::theme::FontSize;
using common::theme::Space;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int lineHeight = 24;
constexpr int barWidth = 3;

class FieldDelegate final : public QStyledItemDelegate
{
public:
    FieldDelegate(const common::theme::Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override
    {
        const bool changed = index.data(FieldModel::ChangedRole).toBool();
        auto font = m_theme.font(Typeface::Data, FontSize::small);
        auto color = ColorRole::Text;
        auto alignment = Qt::AlignVCenter | Qt::AlignLeft;
        switch (index.column()) {
        case FieldModel::Name:
            color = ColorRole::Muted;
            break;
        case FieldModel::Now:
            color = index.data(FieldModel::HiddenRole).toULongLong() > 0 ? ColorRole::Calm
                : changed                                                ? ColorRole::Cursor
                                                                         : ColorRole::Text;
            break;
        default:
            color = ColorRole::Muted;
            alignment = Qt::AlignVCenter | Qt::AlignRight;
            font.setStrikeOut(index.data().toString() != QStringLiteral("—"));
            break;
        }
        painter->save();
        painter->setFont(font);
        painter->setPen(m_theme.colorOf(color));
        // If the value is unchanged, it may extend into the empty column of the old value.
        auto room = option.rect.adjusted(2, 0, -4, 0);
        if (index.column() == FieldModel::Now && !changed && option.widget != nullptr) {
            room.setRight(option.widget->width() - 4);
            painter->setClipping(false);
        }
        const auto text =
            QFontMetrics(font).elidedText(index.data().toString(), Qt::ElideRight, room.width());
        painter->drawText(room, alignment, text);
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(), lineHeight};
    }

private:
    const common::theme::Theme& m_theme;
};

} // namespace

FieldTree::FieldTree(const common::theme::Theme& theme, QWidget* parent)
    : QTreeView(parent)
    , m_theme(theme)
{
    setItemDelegate(new FieldDelegate(theme, this));
    setUniformRowHeights(true);
    setIndentation(14);
    setHeaderHidden(true);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFrameShape(QFrame::NoFrame);
    setAccessibleName(tr("State of the node"));
    header()->setStretchLastSection(false);
    header()->setMinimumSectionSize(40);
    connect(this, &QTreeView::expanded, this, &FieldTree::refit);
    connect(this, &QTreeView::collapsed, this, &FieldTree::refit);
    const auto open = [this](const QModelIndex& index) {
        const auto row = index.siblingAtColumn(0);
        if (index.data(FieldModel::HiddenRole).toULongLong() > 0) {
            static_cast<FieldModel*>(model())->reveal(index);
        } else if (!model()->hasChildren(row) || row.parent().data(FieldModel::LogRole).toBool()) {
            emit historyRequested(index.data(FieldModel::PathRole).toString());
        }
    };
    connect(this, &QTreeView::activated, this, open);
    connect(this, &QTreeView::clicked, this, open);
}

void FieldTree::setModel(QAbstractItemModel* model)
{
    QTreeView::setModel(model);
    connect(model, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex& into, int first) {
                if (first == 0 && into.data(FieldModel::LogRole).toBool()) {
                    expand(into); // expand a log when it gets its first entry
                }
                refit();
            });
    connect(model, &QAbstractItemModel::rowsRemoved, this, &FieldTree::refit);
    connect(model, &QAbstractItemModel::dataChanged, this, [this](const QModelIndex& first) {
        if (!first.parent().isValid()) {
            hideMinorFields();
        }
    });
    connect(model, &QAbstractItemModel::modelReset, this, [this] {
        expandLogs();
        hideMinorFields();
        layOutColumns();
        refit();
    });
}

void FieldTree::showAll(bool all)
{
    m_all = all;
    hideMinorFields();
    layOutColumns();
}

int FieldTree::minorFieldCount() const
{
    int minor = 0;
    for (int row = 0; model() != nullptr && row < model()->rowCount(); ++row) {
        const auto index = model()->index(row, 0);
        minor += index.data(FieldModel::FoldedRole).toBool() ? 1 : 0;
    }
    return minor;
}

void FieldTree::hideMinorFields()
{
    bool any = false;
    for (int row = 0; row < model()->rowCount(); ++row) {
        const auto index = model()->index(row, 0);
        const bool away = !m_all && index.data(FieldModel::FoldedRole).toBool();
        if (away != isRowHidden(row, {})) {
            setRowHidden(row, {}, away);
            any = true;
        }
    }
    if (any) {
        refit();
    }
    emit minorFieldsChanged();
}

void FieldTree::expandLogs()
{
    for (int row = 0; row < model()->rowCount(); ++row) {
        const auto index = model()->index(row, 0);
        if (index.data(FieldModel::LogRole).toBool() && model()->rowCount(index) > 0) {
            expand(index);
        }
    }
}

int FieldTree::rowsBelow(const QModelIndex& parent) const
{
    const int rows = model() != nullptr ? model()->rowCount(parent) : 0;
    int total = 0;
    for (int row = 0; row < rows; ++row) {
        if (isRowHidden(row, parent)) {
            continue;
        }
        ++total;
        const auto index = model()->index(row, 0, parent);
        if (isExpanded(index)) {
            total += rowsBelow(index);
        }
    }
    return total;
}

QSize FieldTree::sizeHint() const
{
    return {280, rowsBelow({}) * lineHeight + 2};
}

void FieldTree::refit()
{
    const int height = sizeHint().height();
    if (height != this->height()) {
        setFixedHeight(height);
        updateGeometry();
    }
}

/// Returns the width of the name column. It is capped, so that the values keep most of the space.
int FieldTree::nameWidth() const
{
    const QFontMetrics metrics(m_theme.font(Typeface::Data, FontSize::small));
    int needed = 0;
    for (int row = 0; model() != nullptr && row < model()->rowCount(); ++row) {
        if (isRowHidden(row, {})) {
            continue;
        }
        const auto name = model()->index(row, FieldModel::Name).data().toString();
        needed = std::max(needed, metrics.horizontalAdvance(name));
    }
    return std::clamp(needed + indentation() + 16, 70,
                      std::max(70, viewport()->width() * 42 / 100));
}

void FieldTree::resizeEvent(QResizeEvent* event)
{
    layOutColumns();
    QTreeView::resizeEvent(event);
}

void FieldTree::layOutColumns()
{
    const int width = viewport()->width();
    const int name = nameWidth();
    const int before = std::clamp(width * 24 / 100, 40, 160);
    header()->resizeSection(FieldModel::Name, name);
    header()->resizeSection(FieldModel::Before, before);
    header()->resizeSection(FieldModel::Now, std::max(60, width - name - before));
}

void FieldTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                        const QModelIndex& index) const
{
    const QRect whole(0, option.rect.y(), viewport()->width(), option.rect.height());
    if (index.data(FieldModel::ChangedRole).toBool()) {
        painter->fillRect(whole, m_theme.colorOf(ColorRole::Cursor, 0.13));
        painter->fillRect(QRect(0, whole.y(), barWidth, whole.height()),
                          m_theme.colorOf(ColorRole::Cursor));
    } else if (index.row() == currentIndex().row() && index.parent() == currentIndex().parent()
               && hasFocus()) {
        painter->fillRect(whole, m_theme.colorOf(ColorRole::Selected));
    }
    QTreeView::drawRow(painter, option, index);
}

void FieldTree::drawBranches(QPainter* painter, const QRect& rect, const QModelIndex& index) const
{
    if (!model()->hasChildren(index)) {
        return;
    }
    const QRect room(rect.right() - 12, rect.y() + (rect.height() - 10) / 2, 10, 10);
    m_theme
        .icon(isExpanded(index) ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right"),
              ColorRole::Muted)
        .paint(painter, room);
}

void FieldTree::contextMenuEvent(QContextMenuEvent* event)
{
    const auto index = indexAt(event->pos());
    if (!index.isValid()) {
        return;
    }
    const auto path = index.data(FieldModel::PathRole).toString();
    const auto value = index.sibling(index.row(), FieldModel::Now).data().toString();
    QMenu menu;
    menu.addAction(tr("Copy the value"), this,
                   [value] { QApplication::clipboard()->setText(value); });
    menu.addAction(tr("Copy the path"), this, [path] { QApplication::clipboard()->setText(path); });
    menu.addSeparator();
    menu.addAction(tr("Why this value?"), this, [this, path] { emit historyRequested(path); });
    menu.addAction(tr("Run until this value changes…"), this,
                   [this, path, value] { emit filterRequested(path, value); });
    menu.exec(event->globalPos());
}

} // namespace lightcone::panels::inspector
