#include "views/panels/stepping/choice_button.h"

#include "views/common/theme/text.h"

#include <QToolButton>

namespace lightcone::panels::stepping {
namespace {

class SingleClickButton final : public QToolButton
{
public:
    SingleClickButton(const QString& text, const QString& hint, QWidget* parent)
        : QToolButton(parent)
    {
        setText(escapeMnemonics(text));
        setToolTip(hint.isEmpty() ? hint : plainTooltip(hint));
        setFocusPolicy(Qt::NoFocus); // each command has a key
    }

protected:
    void mouseDoubleClickEvent(QMouseEvent* /*event*/) override { }
};

} // namespace

QToolButton* makeChoiceButton(const QString& text, const QString& hint, QWidget* parent)
{
    auto* button = new SingleClickButton(text, hint, parent);
    button->setProperty("choice", "other");
    return button;
}

QToolButton* makeChoiceLink(const QString& text, const QString& hint, QWidget* parent)
{
    auto* button = new SingleClickButton(text, hint, parent);
    button->setProperty("link", true);
    button->setProperty("flush", true);
    return button;
}

} // namespace lightcone::panels::stepping
