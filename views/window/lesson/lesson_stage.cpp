#include "views/window/lesson/lesson_stage.h"

#include "views/lesson/styled.h"
#include "views/run/wording.h"
#include "views/window/lesson/lesson_shelf.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::window {

using lessons::Player;
using theme::Space;

namespace {

constexpr int widestPanel = 1240;
constexpr int legendWidth = 400;
constexpr double legendScale = 1.2;
constexpr int lowestPanel = 112;
constexpr int largeWindow = 1200; ///< from this height, texts are larger
constexpr int highestPanel = 200;

picture::Lit litBy(const lesson::Focus& focus)
{
    return {focus.nodes, focus.links, focus.messages};
}

} // namespace

LessonStage::LessonStage(const WindowContext& shared, topology::Topology& topology, Notice& notice,
                         QWidget* parent)
    : QWidget(parent)
    , m_shared(shared)
    , m_topology(topology)
    , m_player(shared.theme, shared.cursor, shared.run)
    , m_strip(new lessons::Strip(shared.theme, shared.cursor, shared.run, m_player, this))
    , m_panel(new lessons::Panel(shared.theme, shared.run, m_player, this))
    , m_legend(new topology::Legend(shared.theme, this))
    , m_skipped(new QLabel(this))
{
    m_player.setAutomatic(shared.settings.goesOnByItself());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* banners = new QVBoxLayout;
    banners->setContentsMargins(Space::wide, Space::tight, Space::wide, 0);
    banners->setSpacing(Space::tight);
    banners->addWidget(&notice);
    banners->addWidget(m_strip);
    column->addLayout(banners);
    auto* picture = new QHBoxLayout;
    picture->setSpacing(0);
    picture->addWidget(&topology, 1);
    picture->addWidget(m_legend);
    m_legend->setFixedWidth(legendWidth);
    m_legend->hide();
    column->addLayout(picture, 1);
    m_below = new QWidget(this);
    auto* below = new QHBoxLayout(m_below);
    below->setContentsMargins(Space::wide, Space::small, Space::wide, Space::medium);
    m_panel->setMaximumWidth(widestPanel);
    below->addStretch(1);
    below->addWidget(m_panel, 1000);
    below->addStretch(1);
    column->addWidget(m_below);
    m_skipped->setProperty("kind", "lessonSkipped");
    m_skipped->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_skipped->hide();
    connect(m_strip, &lessons::Strip::answered, this, [this] { m_topology.setFocus(); });
    connect(m_strip, &lessons::Strip::returnWanted, this, [this] { tell(); });
    connect(m_panel, &lessons::Panel::eventWanted, this, &LessonStage::eventWanted);
    connect(m_panel, &lessons::Panel::nextWanted, this,
            [this] { emit lessonWanted(m_lesson.nextPath); });
    connect(m_panel, &lessons::Panel::againWanted, this, [this] { emit lessonWanted(m_path); });
    connect(m_panel, &lessons::Panel::undoWanted, this, [this] {
        m_shared.run.session().undo();
        m_shared.run.soon();
    });
    connect(&shared.run, &run::RunView::opened, this, &LessonStage::showLegend);
    // Starting free playback leaves the lesson.
    connect(&shared.transport, &Transport::started, &m_player, &Player::explore);
    connect(&m_player, &Player::changed, this, &LessonStage::refresh);
    connect(&m_player, &Player::ticked, this, &LessonStage::placeSkipped);
    refresh();
}

QWidget* LessonStage::makeHead(QWidget* otherwise, QWidget* parent)
{
    auto* head = new QWidget(parent);
    auto* row = new QHBoxLayout(head);
    row->setContentsMargins(0, 0, Space::wide, 0);
    auto* column = new QVBoxLayout;
    column->setContentsMargins(0, 0, 0, 0);
    row->addLayout(column, 1);
    m_offer = new QToolButton(head);
    m_offer->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_offer->hide();
    row->addWidget(m_offer, 0, Qt::AlignVCenter);
    m_heading = new lessons::Heading(m_shared.theme, m_player, head);
    m_otherHead = otherwise;
    column->addWidget(m_heading);
    column->addWidget(m_otherHead);
    m_heading->setVisible(m_narrating);
    m_otherHead->setVisible(!m_narrating);
    return head;
}

void LessonStage::offer(QAction& action)
{
    m_offer->setDefaultAction(&action);
    const auto refresh = [this, &action] {
        m_offer->setVisible(m_narrating && action.isEnabled());
    };
    connect(&action, &QAction::changed, m_offer, refresh);
    connect(this, &LessonStage::narratingChanged, m_offer, refresh);
    refresh();
}

void LessonStage::setLarge(bool large)
{
    m_large = large;
    showLegend();
    sizePanel();
}

void LessonStage::showLegend()
{
    const auto& trace = m_shared.run.trace();
    m_legend->setVisible(m_large && trace != nullptr);
    if (m_large && trace) {
        m_legend->explain(trace->about(), legendScale);
    }
}

void LessonStage::setPath(const QString& path)
{
    m_path = path;
    const Translation translation(path, QLocale().name());
    m_player.setTranslate([translation](const std::string& text) {
        return translation.of(QString::fromStdString(text));
    });
    const auto& trace = m_shared.run.trace();
    m_lesson = trace && m_player.hasTexts()
        ? lessonCard(m_shared.services.shelves(QLocale().name()), path, trace->about().scenario,
                     translation)
        : lessons::LessonCard{};
    m_panel->setLesson(m_lesson);
    if (m_heading != nullptr) {
        m_heading->setLesson(m_lesson);
    }
}

void LessonStage::begin()
{
    const auto& run = m_shared.run;
    if (run.isOpen() && run.can().grow && run.can().repeat) {
        tell();
    }
}

void LessonStage::tell(bool tells)
{
    if (!tells) {
        m_player.explore();
        return;
    }
    if (m_player.isNarrating() || !m_player.hasTexts()) {
        return;
    }
    m_shared.transport.pause();
    m_player.tell();
    m_panel->takeFocus();
}

void LessonStage::space()
{
    if (m_player.isNarrating()) {
        m_panel->goOn();
    } else {
        m_shared.transport.playPause();
    }
}

QString LessonStage::activity() const
{
    switch (m_player.phase()) {
    case Player::Phase::Exploring:
        return {};
    case Player::Phase::Standing:
        return m_player.isAutomatic() ? tr("Goes on by itself") : tr("Waiting for you");
    case Player::Phase::Asking:
        return tr("Waiting for your answer");
    case Player::Phase::Moving:
        return tr("Telling");
    case Player::Phase::Over:
        return tr("The lesson is over");
    }
    return {};
}

void LessonStage::refresh()
{
    const bool telling = m_player.isNarrating();
    if (m_player.phase() == Player::Phase::Over && !m_path.isEmpty()
        && !m_shared.settings.hasFinished(m_path)) {
        m_shared.settings.finished(m_path);
    }
    // Show this panel only after the others are hidden. Together they would enlarge a small window.
    m_below->setVisible(telling && m_narrating);
    if (m_player.isAutomatic() != m_shared.settings.goesOnByItself()) {
        m_shared.settings.setGoesOnByItself(m_player.isAutomatic());
    }
    light();
    placeSkipped();
    if (telling == m_narrating) {
        return;
    }
    m_narrating = telling;
    if (m_heading != nullptr) {
        m_heading->setVisible(telling);
        m_otherHead->setVisible(!telling);
    }
    emit narratingChanged(telling);
    m_below->setVisible(telling);
}

void LessonStage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    sizePanel();
}

/// Texts of one to three lines need the same room, so that the picture keeps its size.
void LessonStage::sizePanel()
{
    const int height = window()->height();
    const bool large = m_large || height >= largeWindow;
    m_panel->setMinimumHeight(std::clamp(height * 3 / 20, lowestPanel, highestPanel));
    m_panel->setMaximumWidth(large ? widestPanel * 4 / 3 : widestPanel);
    lessons::setStyled(*m_panel, "large", large);
    if (m_heading != nullptr) {
        lessons::setStyled(*m_heading, "large", large);
    }
}

void LessonStage::light()
{
    m_topology.setLit(m_player.isNarrating() ? litBy(m_player.focus()) : picture::Lit{});
    const auto covered = m_player.covered();
    m_topology.setCovered(covered);
    emit coveredChanged(!covered.empty());
}

void LessonStage::placeSkipped()
{
    const auto skipped = m_player.skipping();
    m_skipped->setVisible(skipped.has_value());
    if (!skipped) {
        return;
    }
    m_skipped->setText(tr("%1 later").arg(run::Wording::time(lessons::rounded(*skipped))));
    m_skipped->adjustSize();
    const auto picture = m_topology.geometry();
    m_skipped->move(picture.center().x() - m_skipped->width() / 2, picture.top() + Space::small);
    m_skipped->raise();
}

} // namespace lightcone::window
