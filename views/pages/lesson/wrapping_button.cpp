#include "views/pages/lesson/wrapping_button.h"

#include "views/common/theme/theme.h"

#include <QStyleOptionButton>
#include <QStylePainter>

#include <algorithm>

namespace lightcone::pages::lesson {
namespace {

constexpr int besideText = common::theme::Space::small + 2;

} // namespace

WrappingButton::WrappingButton(const QString& text, Qt::Alignment alignment, QWidget* parent)
    : QPushButton(parent)
    , m_alignment(alignment)
{
    setPlainText(text);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void WrappingButton::setPlainText(QString text)
{
    setText(text.replace(QLatin1Char('&'), QStringLiteral("&&")));
}

int WrappingButton::flags() const
{
    return (m_alignment | Qt::AlignVCenter).toInt() | Qt::TextWordWrap | Qt::TextHideMnemonic;
}

int WrappingButton::heightForWidth(int width) const
{
    const auto line = sizeHint().height();
    const auto metrics = fontMetrics();
    const auto all = metrics.boundingRect(0, 0, width - 2 * besideText, 0, flags(), text());
    return line + std::max(0, all.height() - metrics.height());
}

void WrappingButton::paintEvent(QPaintEvent*)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    option.text.clear();
    option.features.setFlag(QStyleOptionButton::DefaultButton, false);
    painter.drawControl(QStyle::CE_PushButton, option);
    painter.setPen(palette().color(QPalette::ButtonText));
    painter.drawText(rect().adjusted(besideText, 0, -besideText, 0), flags(), text());
}

QGridLayout* gridOf(const std::vector<WrappingButton*>& buttons)
{
    // Buttons share a row only if no text is longer than this number of characters.
    constexpr int longestBeside = 20;
    const bool narrow = std::ranges::all_of(buttons, [](const WrappingButton* each) {
        return each->fontMetrics().horizontalAdvance(each->text())
            <= longestBeside * each->fontMetrics().averageCharWidth();
    });
    const int columns = narrow && buttons.size() > 1 ? 2 : 1;
    auto* grid = new QGridLayout;
    grid->setSpacing(common::theme::Space::tight + 2);
    for (int i = 0; auto* each : buttons) {
        grid->addWidget(each, i / columns, i % columns);
        grid->setColumnStretch(i % columns, 1);
        ++i;
    }
    return grid;
}

} // namespace lightcone::pages::lesson
