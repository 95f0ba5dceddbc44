#include "views/lesson/offer_list.h"

#include "views/theme/text.h"

#include <QAction>
#include <QLabel>
#include <QMouseEvent>
#include <QSlider>
#include <QStyle>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::lessons {

using theme::Space;

namespace {

/// A slider of a few values, whose handle goes to where people click.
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
    void wheelEvent(QWheelEvent* event) override { event->ignore(); } // the list scrolls
    void mouseMoveEvent(QMouseEvent* event) override
    {
        if (event->buttons().testFlag(Qt::LeftButton)) {
            setValue(QStyle::sliderValueFromPosition(0, maximum(), event->pos().x(), width()));
        }
    }
};

} // namespace

OfferList::OfferList(Player& player, QWidget* parent)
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
    connect(&player, &Player::offersChanged, this, &OfferList::rebuild);
    connect(&player, &Player::changed, this, &OfferList::refresh);
    rebuild();
}

void OfferList::offer(QAction& action)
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

bool OfferList::isEmpty() const
{
    return m_command->isHidden() && std::ranges::all_of(m_groups, &QWidget::isHidden);
}

void OfferList::rebuild()
{
    m_updates.clear();
    for (auto* group : std::exchange(m_groups, {})) {
        m_outer->removeWidget(group);
        group->hide();
        group->deleteLater();
    }
    // While the reader works on a task, its text, buttons and hint need the room.
    const auto isIdle = [this] {
        const auto& trial = m_player.trial();
        return m_player.hasEnded()
            && (!trial.task || trial.mode != course::Trial::Mode::FreePlay
                || trial.status.state == course::TaskStatus::State::Solved);
    };
    addGroup(isIdle);
    addTries();
    addTasks();
    const auto& controls = m_player.offers().controls;
    for (std::size_t i = 0; i < controls.size(); ++i) {
        if (controls[i].choices.size() > 1) {
            addGroup([this, i] { return m_player.isOffered(i); });
            controls[i].isSlider ? addSlider(i) : addSwitch(i);
        }
    }
    refresh();
    emit changed();
}

void OfferList::addGroup(std::function<bool()> isShown)
{
    auto* group = new QWidget(this);
    group->hide();
    m_column = new QVBoxLayout(group);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(Space::tight + 2);
    m_outer->insertWidget(static_cast<int>(m_groups.size()), group);
    m_groups.push_back(group);
    m_updates.emplace_back([this, group, isShown = std::move(isShown)] {
        const bool shown = isShown() && group->layout()->count() > 0;
        if (shown == group->isHidden()) {
            group->setVisible(shown);
            emit changed();
        }
    });
}

void OfferList::refresh()
{
    for (const auto& update : m_updates) {
        update();
    }
}

QLabel* OfferList::addTitle(const QString& title)
{
    auto* label = new QLabel(title, m_groups.back());
    label->setTextFormat(Qt::PlainText);
    label->setProperty("kind", "lessonOffer");
    label->setWordWrap(true);
    label->setMinimumWidth(1);
    m_column->addWidget(label);
    return label;
}

WrappingButton* OfferList::button(const QString& text, const char* name, Qt::Alignment alignment)
{
    auto* made = new WrappingButton(text, alignment, m_groups.back());
    made->setObjectName(QString::fromLatin1(name));
    made->setProperty("offer", true);
    made->setCheckable(true);
    // A click must not change the mark: the player decides.
    connect(made, &QPushButton::clicked, this, &OfferList::refresh, Qt::QueuedConnection);
    return made;
}

void OfferList::addSwitch(std::size_t control)
{
    const auto& offered = m_player.offers().controls[control];
    addTitle(m_player.translated(offered.label));
    std::vector<WrappingButton*> buttons;
    for (std::size_t i = 0; i < offered.choices.size(); ++i) {
        auto* made =
            button(m_player.translated(offered.choices[i].label), "choice", Qt::AlignHCenter);
        connect(made, &QPushButton::clicked, this,
                [this, control, i] { m_player.choose(control, i); });
        m_updates.emplace_back(
            [this, made, control, i] { made->setChecked(m_player.trial().chosen[control] == i); });
        buttons.push_back(made);
    }
    m_column->addLayout(gridOf(buttons));
}

void OfferList::addSlider(std::size_t control)
{
    const auto& offered = m_player.offers().controls[control];
    auto* title = addTitle({});
    auto* slider = new ChoiceSlider(m_groups.back());
    slider->setRange(0, static_cast<int>(offered.choices.size()) - 1);
    slider->setPageStep(1);
    slider->setMinimumHeight(Space::section);
    slider->setAccessibleName(m_player.translated(offered.label));
    m_column->addWidget(slider);
    connect(slider, &QSlider::valueChanged, this, [this, control](int value) {
        m_player.choose(control, static_cast<std::size_t>(value));
    });
    m_updates.emplace_back([this, title, slider, control] {
        const auto& shown = m_player.offers().controls[control];
        const auto choice = m_player.trial().chosen[control];
        const QSignalBlocker quiet(slider);
        slider->setValue(static_cast<int>(choice));
        title->setText(tr("%1: %2").arg(m_player.translated(shown.label),
                                        m_player.translated(shown.choices[choice].label)));
    });
}

void OfferList::addTries()
{
    const auto& tries = m_player.offers().tries;
    std::vector<WrappingButton*> buttons;
    for (std::size_t i = 0; i < tries.size(); ++i) {
        if (tries[i].lines.empty()) {
            continue;
        }
        auto* made = button(m_player.translated(tries[i].button), "try", Qt::AlignHCenter);
        made->setToolTip(plainTip(m_player.translated(tries[i].text)));
        connect(made, &QPushButton::clicked, this, [this, i] { m_player.startTry(i); });
        m_updates.emplace_back([this, made, i] {
            made->setChecked(m_player.trial().mode == course::Trial::Mode::Try
                             && m_player.trial().tried == i);
        });
        buttons.push_back(made);
    }
    if (!buttons.empty()) {
        addTitle(tr("Try it"));
        m_column->addLayout(gridOf(buttons));
    }
}

void OfferList::addTasks()
{
    const auto& tasks = m_player.offers().tasks;
    if (!tasks.empty()) {
        addTitle(tasks.size() == 1 ? tr("Task") : tr("Tasks"));
    }
    for (std::size_t i = 0; i < tasks.size(); ++i) {
        const auto text = m_player.translated(tasks[i].text);
        auto* made = button(text, "task", Qt::AlignLeft);
        connect(made, &QPushButton::clicked, this, [this, i] { m_player.startTask(i); });
        m_updates.emplace_back([this, made, text, i] {
            made->setChecked(m_player.trial().task == i);
            made->setPlainText(m_player.isSolved(i) ? QStringLiteral("✓  ") + text : text);
        });
        m_column->addWidget(made);
    }
}

} // namespace lightcone::lessons
