#include "views/pages/lesson/lesson_controls.h"

#include "views/common/theme/text.h"

#include <QAction>
#include <QLabel>
#include <QMouseEvent>
#include <QSlider>
#include <QStyle>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::pages::lesson {

using common::theme::Space;

namespace {

/// A slider with only a few values. A click moves its handle directly to the clicked position.
class ChoiceSlider final : public QSlider
{
public:
    explicit ChoiceSlider(QWidget* parent)
        : QSlider(Qt::Horizontal, parent)
    {
    }

protected:
    void mousePressEvent(QMouseEvent* event) override { mouseMoveEvent(event); }
    void mouseReleaseEvent(QMouseEvent*) override { }
    // The wheel scrolls the surrounding list instead of changing the value.
    void wheelEvent(QWheelEvent* event) override { event->ignore(); }
    void mouseMoveEvent(QMouseEvent* event) override
    {
        if (event->buttons().testFlag(Qt::LeftButton)) {
            setValue(QStyle::sliderValueFromPosition(0, maximum(), event->pos().x(), width()));
        }
    }
};

} // namespace

LessonControls::LessonControls(LessonPlayer& player, QWidget* parent)
    : QWidget(parent)
    , m_player(player)
    , m_outer(new QVBoxLayout(this))
    , m_command(new WrappingButton({}, Qt::AlignHCenter, this))
{
    m_outer->setContentsMargins(0, 0, 0, 0);
    m_outer->setSpacing(Space::tight + 2);
    m_outer->addWidget(m_command);
    m_command->setProperty("offer", true);
    m_command->hide();
    connect(&player, &LessonPlayer::offersChanged, this, &LessonControls::rebuild);
    connect(&player, &LessonPlayer::changed, this, &LessonControls::refresh);
    rebuild();
}

void LessonControls::addCommand(QAction& action)
{
    connect(m_command, &QPushButton::clicked, &action, &QAction::trigger);
    const auto follow = [this, &action] {
        m_command->setPlainText(action.iconText());
        m_command->setToolTip(action.toolTip());
        m_command->setVisible(action.isEnabled());
        emit changed();
    };
    connect(&action, &QAction::changed, this, follow);
    follow();
}

bool LessonControls::isEmpty() const
{
    return m_command->isHidden() && std::ranges::all_of(m_groups, &QWidget::isHidden);
}

void LessonControls::rebuild()
{
    m_updates.clear();
    for (auto* group : std::exchange(m_groups, {})) {
        m_outer->removeWidget(group);
        group->hide();
        group->deleteLater();
    }
    m_offers = offersOf(m_player.machine(), m_player.pictureVocabulary());
    for (std::size_t i = 0; i < m_offers.size(); ++i) {
        auto* group = m_groups.emplace_back(new QWidget(this));
        group->hide();
        m_outer->insertWidget(static_cast<int>(i), group);
        auto* column = new QVBoxLayout(group);
        column->setContentsMargins(0, 0, 0, 0);
        column->setSpacing(Space::tight + 2);
        auto* title = new QLabel(q(m_offers[i].title), group);
        title->setTextFormat(Qt::PlainText);
        title->setProperty("kind", "lessonOffer");
        title->setWordWrap(true);
        title->setMinimumWidth(1);
        column->addWidget(title);
        if (!m_offers[i].entries.empty()) {
            m_offers[i].kind == lessons::OfferGroup::Kind::Slider ? addSlider(i, *column, *title)
                                                                  : addButtons(i, *column);
        }
    }
    refresh();
    emit changed();
}

void LessonControls::refresh()
{
    m_offers = offersOf(m_player.machine(), m_player.pictureVocabulary());
    for (const auto& update : m_updates) {
        update();
    }
    for (std::size_t i = 0; i < m_groups.size(); ++i) {
        const bool shown = m_offers.at(i).isShown && !m_offers[i].entries.empty();
        if (shown == m_groups[i]->isHidden()) {
            m_groups[i]->setVisible(shown);
            emit changed();
        }
    }
}

void LessonControls::addButtons(std::size_t group, QBoxLayout& column)
{
    const auto& offered = m_offers[group];
    const bool areTasks = offered.kind == lessons::OfferGroup::Kind::Tasks;
    std::vector<WrappingButton*> buttons;
    for (std::size_t i = 0; i < offered.entries.size(); ++i) {
        auto* made =
            new WrappingButton(q(offered.entries[i].text),
                               areTasks ? Qt::AlignLeft : Qt::AlignHCenter, m_groups[group]);
        made->setObjectName(areTasks ? "task" : offered.tips.empty() ? "choice" : "try");
        made->setToolTip(offered.tips.empty() ? QString() : plainTooltip(q(offered.tips[i])));
        made->setProperty("offer", true);
        made->setCheckable(true);
        // The lesson player decides whether the button is checked, so undo the click's toggle.
        connect(made, &QPushButton::clicked, this, &LessonControls::refresh, Qt::QueuedConnection);
        connect(made, &QPushButton::clicked, this,
                [this, input = offered.entries[i].input] { m_player.followLink(input); });
        m_updates.emplace_back([this, made, group, i] {
            const auto& entry = m_offers.at(group).entries.at(i);
            made->setChecked(entry.isOn == true);
            made->setPlainText(q(entry.text));
        });
        areTasks ? column.addWidget(made) : buttons.push_back(made);
    }
    if (!areTasks) {
        column.addLayout(gridOf(buttons));
    }
}

void LessonControls::addSlider(std::size_t group, QBoxLayout& column, QLabel& title)
{
    auto* slider = new ChoiceSlider(m_groups[group]);
    slider->setRange(0, static_cast<int>(m_offers[group].entries.size()) - 1);
    slider->setPageStep(1);
    slider->setMinimumHeight(Space::section);
    slider->setAccessibleName(title.text());
    column.addWidget(slider);
    connect(slider, &QSlider::valueChanged, this,
            [this, entries = m_offers[group].entries](int value) {
                m_player.followLink(entries.at(static_cast<std::size_t>(value)).input);
            });
    m_updates.emplace_back([this, &title, slider, group] {
        const QSignalBlocker quiet(slider);
        for (int value = 0; const auto& entry : m_offers.at(group).entries) {
            if (entry.isOn == true) {
                slider->setValue(value);
                title.setText(tr("%1: %2").arg(q(m_offers[group].title), q(entry.text)));
            }
            ++value;
        }
    });
}

} // namespace lightcone::pages::lesson
