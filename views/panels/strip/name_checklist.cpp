#include "views/panels/strip/name_checklist.h"

#include <QAbstractItemView>
#include <QKeyEvent>
#include <QStylePainter>
#include <QStyledItemDelegate>

namespace lightcone::panels::strip {

NameChecklist::NameChecklist(QWidget* parent)
    : QComboBox(parent)
{
    setItemDelegate(new QStyledItemDelegate(this)); // the default delegate draws no check boxes
    view()->installEventFilter(this);
    view()->viewport()->installEventFilter(this);
}

void NameChecklist::setNames(const QStringList& names, const QStringList& ticked)
{
    for (int row = 0; row < names.size(); ++row) {
        row < count() ? setItemText(row, names[row]) : addItem(names[row]);
        setItemData(row, ticked.contains(names[row]) ? Qt::Checked : Qt::Unchecked,
                    Qt::CheckStateRole);
    }
    while (count() > names.size()) {
        removeItem(count() - 1);
    }
    setAccessibleDescription(ticked.join(QStringLiteral(", ")));
    update();
}

QStringList NameChecklist::tickedNames() const
{
    QStringList names;
    for (int row = 0; row < count(); ++row) {
        if (itemData(row, Qt::CheckStateRole).toInt() == Qt::Checked) {
            names << itemText(row);
        }
    }
    return names;
}

void NameChecklist::toggle(int row)
{
    if (row >= 0) {
        const bool isTicked = itemData(row, Qt::CheckStateRole).toInt() == Qt::Checked;
        setItemData(row, isTicked ? Qt::Unchecked : Qt::Checked, Qt::CheckStateRole);
        update();
        emit ticksChanged();
    }
}

/// Toggles an item on mouse press, not on release. The release of the click that opens the list may
/// land on a row.
bool NameChecklist::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if (watched == view()->viewport()
        && (type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick)) {
        toggle(view()->indexAt(static_cast<QMouseEvent*>(event)->position().toPoint()).row());
        return true;
    }
    if (watched == view() && (type == QEvent::KeyPress || type == QEvent::ShortcutOverride)
        && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        toggle(type == QEvent::KeyPress ? view()->currentIndex().row() : -1);
        event->accept();
        return true;
    }
    return watched == view()->viewport() && type == QEvent::MouseButtonRelease;
}

void NameChecklist::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Down || event->key() == Qt::Key_Up) {
        showPopup();
    } else {
        QComboBox::keyPressEvent(event);
    }
}

void NameChecklist::paintEvent(QPaintEvent* /*event*/)
{
    QStylePainter painter(this);
    QStyleOptionComboBox option;
    initStyleOption(&option);
    const auto field =
        style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this);
    option.currentText = fontMetrics().elidedText(tickedNames().join(QStringLiteral(", ")),
                                                  Qt::ElideRight, field.width());
    painter.drawComplexControl(QStyle::CC_ComboBox, option);
    painter.drawControl(QStyle::CE_ComboBoxLabel, option);
}

} // namespace lightcone::panels::strip
