#include "views/window/stage/stage.h"

#include "views/window/stage/overlay.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFrame>
#include <QKeyEvent>
#include <QPainter>
#include <QSplitter>
#include <QToolButton>

#include <algorithm>

namespace lightcone::window {

using common::theme::Space;

namespace {

constexpr int narrowestColumn = 260;
constexpr int usualAside = 380;
constexpr int choicesAside = 310;
constexpr int usualUpperShare = 46;
constexpr int freeUpperShare = 36; ///< leaves half of a laptop's window for the message diagram
constexpr int presentedUpperShare = 45;
constexpr int usualSideShare = 42;
constexpr int widestSaved = 4000;

QSplitter* makeSplitter(Qt::Orientation orientation, int gap, QWidget* parent)
{
    auto* splitter = new QSplitter(orientation, parent);
    splitter->setProperty("quiet", true);
    splitter->setHandleWidth(gap);
    splitter->setChildrenCollapsible(false);
    return splitter;
}

QBoxLayout* fillWithRows(QWidget& widget, const QMargins& margins = {})
{
    auto* rows = new QVBoxLayout(&widget);
    rows->setContentsMargins(margins);
    rows->setSpacing(0);
    return rows;
}

int percentOf(int part, int whole)
{
    return std::clamp((100 * part + whole / 2) / std::max(whole, 1), 1, 99);
}

} // namespace

Stage::Stage(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    build();
    connectPanes();
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

int Stage::columnWidthFor(int window)
{
    return std::clamp(330 + (window - 1280) * 90 / 640, 300, 560);
}

void Stage::build()
{
    m_columns = makeSplitter(Qt::Horizontal, Space::tight, this);
    m_body = new QHBoxLayout;
    m_body->addWidget(m_columns, 1);
    fillWithRows(*this)->addLayout(m_body, 1);

    const auto makePane = [this](PaneSlot place, Pane::PaneStyle style, QWidget* parent) {
        return m_panes.at(static_cast<std::size_t>(place)) = new Pane(m_theme, style, parent);
    };
    m_column = new QFrame(m_columns);
    m_column->setProperty("kind", "column");
    m_column->setMinimumWidth(narrowestColumn);
    fillWithRows(*m_column)->addWidget(makePane(PaneSlot::Column, Pane::PaneStyle::Plain, m_column),
                                       1);

    // The upper pane needs no margin of its own, because the topology and the board have theirs.
    m_middle = new QWidget(m_columns);
    auto* middle = fillWithRows(*m_middle, {0, Space::tight, Space::tight, Space::tight});
    m_narrationBand = new QWidget(m_middle);
    middle->addWidget(m_narrationBand);
    m_rows = makeSplitter(Qt::Vertical, Space::tight, m_middle);
    middle->addWidget(m_rows, 1);
    makePane(PaneSlot::Upper, Pane::PaneStyle::Picture, m_rows);
    m_below = new QWidget(m_rows);
    m_halves = makeSplitter(Qt::Horizontal, Space::small, m_below);
    fillWithRows(*m_below, {Space::small, 0, Space::small, Space::small})->addWidget(m_halves);
    makePane(PaneSlot::Lower, Pane::PaneStyle::Card, m_halves);
    makePane(PaneSlot::Side, Pane::PaneStyle::Card, m_halves);

    m_aside = new QWidget(m_columns);
    fillWithRows(*m_aside, {0, Space::medium, Space::medium, Space::medium})
        ->addWidget(makePane(PaneSlot::Aside, Pane::PaneStyle::Card, m_aside));
    m_columns->setStretchFactor(1, 1);

    m_narration = &(new Overlay(m_theme, *m_narrationBand, Qt::TopEdge))->rows();
    m_banners = &(new Overlay(m_theme, *m_rows, Qt::BottomEdge))->rows();
}

void Stage::connectPanes()
{
    for (const auto place : paneSlots) {
        connect(&pane(place), &Pane::tabChosen, this, &Stage::bringForward);
        connect(&pane(place).maximizeButton(), &QToolButton::clicked, this,
                [this, place](bool fills) {
                    maximizePane(fills ? std::optional(place) : std::nullopt);
                });
    }
    for (const auto* splitter : {m_columns, m_rows, m_halves}) {
        connect(splitter, &QSplitter::splitterMoved, this,
                [this, splitter] { storeSizes(splitter); });
    }
    QCoreApplication::instance()->installEventFilter(this);
}

void Stage::add(const StagePanel& panel)
{
    at(panel.id) = panel;
    arrange();
}

void Stage::setColumnWidgets(QWidget& head, QWidget& path, QWidget& foot)
{
    auto* rows = static_cast<QBoxLayout*>(m_column->layout());
    rows->insertWidget(0, &head);
    rows->insertWidget(1, &path);
    rows->addWidget(&foot);
    m_columnControls = {&head, &path, &foot};
}

void Stage::setLessonColumn(QWidget& column)
{
    m_body->insertWidget(0, &column);
}

void Stage::addHeader(QWidget& header)
{
    static_cast<QBoxLayout*>(layout())->insertWidget(0, &header);
}

void Stage::setPresentationBar(QWidget& bar)
{
    m_presentationBar = &bar;
    addHeader(bar);
    bar.hide();
}

void Stage::addFooter(QWidget& footer)
{
    m_middle->layout()->addWidget(&footer);
}

void Stage::addFilter(QWidget& button, QWidget& bar)
{
    auto& lower = pane(PaneSlot::Lower);
    lower.addButton(button);
    lower.addBar(bar);
}

const StagePanel& Stage::panel(PanelId id) const
{
    return m_panels.at(static_cast<std::size_t>(id));
}

Pane& Stage::pane(PaneSlot place) const
{
    return *m_panes.at(static_cast<std::size_t>(place));
}

std::vector<PanelId> Stage::offeredPanels() const
{
    std::vector<PanelId> ids;
    for (const auto& each : m_panels) {
        if (each.offered) {
            ids.push_back(each.id);
        }
    }
    return ids;
}

Stage::PaneSlot Stage::paneSlotOf(PanelId id) const
{
    switch (panel(id).area) {
    case PanelArea::Column:
        return PaneSlot::Column;
    case PanelArea::ColumnOrAside:
        return m_wide ? PaneSlot::Aside : PaneSlot::Column;
    case PanelArea::ColumnOrSide:
        return !m_lesson ? PaneSlot::Column : m_choicesAside ? PaneSlot::Aside : PaneSlot::Side;
    case PanelArea::Upper:
        return PaneSlot::Upper;
    case PanelArea::Lower:
        return PaneSlot::Lower;
    case PanelArea::LowerOrSide:
        break;
    }
    // If the scenario is shown too, the timeline's pane has no room for the tabs of the lists.
    const bool isBeside = isSplit() || (panel(PanelId::Scenario).offered && !m_narrow);
    return isBeside ? PaneSlot::Side : PaneSlot::Lower;
}

const StagePanel* Stage::frontOf(PaneSlot place) const
{
    const StagePanel* front = nullptr;
    for (const auto& each : m_panels) {
        const bool isPresented = each.id == PanelId::Stepping || each.id == PanelId::Cluster
            || each.id == PanelId::Timeline;
        if (each.offered && paneSlotOf(each.id) == place && (isPresented || !m_presenting)
            && (front == nullptr || each.raised > front->raised)) {
            front = &each;
        }
    }
    return front;
}

bool Stage::isPaneVisible(PaneSlot place) const
{
    const bool upper = !m_lesson || m_lessonUpper;
    if (m_presenting && !m_maximized) {
        return place == PaneSlot::Upper ? upper
            : place == PaneSlot::Lower
            ? !m_lesson || m_lessonLower
            : panel(PanelId::Stepping).offered && place == paneSlotOf(PanelId::Stepping);
    }
    if (m_maximized) {
        return place == *m_maximized;
    }
    const bool lower = !m_lesson || m_lessonLower || !isInFront(PanelId::Timeline)
        || frontOf(PaneSlot::Side) != nullptr;
    if ((place == PaneSlot::Upper && !upper) || (place == PaneSlot::Lower && !lower)) {
        return false;
    }
    return frontOf(place) != nullptr
        && !(m_lesson
             && (place == PaneSlot::Column || (place == PaneSlot::Aside && !m_choicesAside)));
}

bool Stage::isInFront(PanelId id) const
{
    return frontOf(paneSlotOf(id)) == &panel(id);
}

bool Stage::isShown(PanelId id) const
{
    return isInFront(id) && isPaneVisible(paneSlotOf(id));
}

void Stage::arrange()
{
    if (m_maximized && frontOf(*m_maximized) == nullptr) {
        m_maximized.reset();
    }
    for (const auto place : paneSlots) {
        std::vector<const StagePanel*> held;
        for (const auto& each : m_panels) {
            if (each.content != nullptr && paneSlotOf(each.id) == place) {
                held.push_back(&each);
            }
        }
        pane(place).setPanels(held, frontOf(place));
        pane(place).maximizeButton().setChecked(m_maximized == place);
        if (m_presenting) {
            pane(place).hideHead();
        }
    }
    for (auto* each : m_columnControls) {
        each->setVisible(!m_presenting);
    }
    if (m_presentationBar != nullptr) {
        m_presentationBar->setVisible(showsPresentationBar());
    }
    pane(PaneSlot::Lower).showTabs(!m_lesson || !isInFront(PanelId::Timeline));
    const int twoLines = 2 * fontMetrics().lineSpacing() + 2 * Space::small + 2;
    m_narrationBand->setFixedHeight(m_narrated && !m_lesson ? twoLines : 0);

    const bool below = isPaneVisible(PaneSlot::Lower) || isPaneVisible(PaneSlot::Side);
    const std::array<std::pair<QWidget*, bool>, 7> parts{
        {{m_column, isPaneVisible(PaneSlot::Column)},
         {m_aside, isPaneVisible(PaneSlot::Aside)},
         {&pane(PaneSlot::Upper), isPaneVisible(PaneSlot::Upper)},
         {&pane(PaneSlot::Lower), isPaneVisible(PaneSlot::Lower)},
         {&pane(PaneSlot::Side), isPaneVisible(PaneSlot::Side)},
         {m_below, below},
         {m_middle, below || isPaneVisible(PaneSlot::Upper)}}};
    // Hide parts before showing others, so that their space is free.
    for (const bool shown : {false, true}) {
        for (const auto& [part, requested] : parts) {
            if (requested == shown) {
                part->setVisible(shown);
            }
        }
    }
    applySizes();
    emit arranged();
}

/// Sets the sizes of the splitters, which scale them to the available space.
void Stage::applySizes()
{
    const auto chosen = [](int size, int usual) { return size > 0 ? size : usual; };
    const int column = m_presenting ? narrowestColumn + Space::section
                                    : chosen(m_sizes.column, columnWidthFor(width()));
    const int aside = m_lesson && !m_wide ? choicesAside : chosen(m_sizes.aside, usualAside);
    const int beside = (isPaneVisible(PaneSlot::Column) ? column + Space::tight : 0)
        + (isPaneVisible(PaneSlot::Aside) ? aside + Space::tight : 0);
    m_columns->setSizes(
        {column, std::max((m_lesson ? width() - columnWidthFor(width()) : width()) - beside, 1),
         aside});

    // Scale the percentages above any minimum size, which would otherwise distort the proportions.
    constexpr int scale = 100;
    // The fault strip replaces two rows of the overview, so the lower pane can be smaller.
    // Messages, lists and charts still need their full height.
    const int forStrip = showsStrip() && !m_showsMessages && isInFront(PanelId::Timeline) ? 6 : 0;
    const int usual = m_lesson ? usualUpperShare : freeUpperShare;
    const int upper = m_presenting
        ? presentedUpperShare
        : chosen(m_sizes.upper, chosen(m_suggestedShare, usual) + forStrip);
    m_rows->setSizes({upper * scale, (100 - upper) * scale});
    const int side = chosen(m_sizes.side, usualSideShare);
    m_halves->setSizes({(100 - side) * scale, side * scale});
}

void Stage::storeSizes(const QSplitter* moved)
{
    const auto sizes = moved->sizes();
    if (moved == m_rows) {
        m_sizes.upper = percentOf(sizes[0], sizes[0] + sizes[1]);
    } else if (moved == m_halves) {
        m_sizes.side = percentOf(sizes[1], sizes[0] + sizes[1]);
    } else {
        m_sizes.column = sizes[0] > 0 ? sizes[0] : m_sizes.column;
        m_sizes.aside = sizes[2] > 0 ? sizes[2] : m_sizes.aside;
    }
}

void Stage::setTitle(PanelId id, const QString& title)
{
    if (std::exchange(at(id).title, title) != title) {
        pane(paneSlotOf(id)).updateTabTitle(panel(id));
    }
}

void Stage::setOffered(PanelId id, bool offered)
{
    if (std::exchange(at(id).offered, offered) != offered) {
        at(id).raised = 0;
        arrange();
    }
}

void Stage::reveal(PanelId id)
{
    const auto area = panel(id).area;
    if (m_lesson && (area == PanelArea::Column || area == PanelArea::ColumnOrAside)) {
        emit columnRequested();
    }
    if (m_maximized != paneSlotOf(id)) {
        m_maximized.reset();
    }
    at(id).offered = true;
    bringForward(id);
}

void Stage::focusPanel(PanelId id)
{
    auto* content = panel(id).content;
    const auto* focused = window()->focusWidget();
    if (!isShown(id) || content == focused || content->isAncestorOf(focused)) {
        return;
    }
    auto candidates = content->findChildren<QWidget*>();
    candidates.prepend(content);
    const auto first = std::ranges::find_if(candidates, [](const QWidget* each) {
        return each->isVisible() && each->isEnabled()
            && (each->focusProxy() != nullptr || (each->focusPolicy() & Qt::TabFocus) != 0);
    });
    (first != candidates.end() ? *first : content)->setFocus(Qt::ShortcutFocusReason);
}

void Stage::revealBeside(PanelId id)
{
    m_splitForRun = true;
    m_maximized.reset();
    at(PanelId::Timeline).raised = ++m_raises;
    reveal(id);
}

void Stage::bringForward(PanelId id)
{
    at(id).raised = ++m_raises;
    arrange();
}

void Stage::sendBack(PanelId id)
{
    at(id).raised = 0;
    arrange();
}

void Stage::setSplit(bool split)
{
    m_split = split;
    m_splitForRun = false;
    at(PanelId::Scenario).offered &= split;
    if (split) {
        m_maximized.reset();
    }
    bringForward(PanelId::Timeline);
}

void Stage::maximizePanel(std::optional<PanelId> id)
{
    maximizePane(id ? std::optional(paneSlotOf(*id)) : std::nullopt);
}

void Stage::maximizePane(std::optional<PaneSlot> place)
{
    m_maximized = place;
    arrange();
    if (const auto* front = place ? frontOf(*place) : nullptr) {
        front->content->setFocus(); // so that Esc arrives here
    }
}

void Stage::toggleMaximized()
{
    auto requested = PaneSlot::Lower;
    for (const auto place : {PaneSlot::Upper, PaneSlot::Side, PaneSlot::Aside}) {
        requested = pane(place).isAncestorOf(window()->focusWidget()) ? place : requested;
    }
    maximizePane(m_maximized ? std::nullopt : std::optional(requested));
}

void Stage::setLesson(bool lesson)
{
    m_lesson = lesson;
    // A lesson hides the scenario text, which contains the answers.
    at(PanelId::Scenario).offered &= !lesson;
    m_maximized.reset();
    at(PanelId::Cluster).raised = ++m_raises;
    bringForward(isInFront(PanelId::Scenario) ? PanelId::Scenario : PanelId::Timeline);
}

void Stage::setNarrated(bool narrated)
{
    m_narrated = narrated;
    arrange();
}

void Stage::showPictures(bool upper, bool lower)
{
    if (upper != m_lessonUpper || lower != m_lessonLower) {
        m_lessonUpper = upper;
        m_lessonLower = lower;
        m_maximized.reset();
        arrange();
    }
}

void Stage::setChoicesAside(bool aside)
{
    if (std::exchange(m_choicesAside, aside) != aside) {
        arrange();
    }
}

void Stage::setPresenting(bool presenting)
{
    m_presenting = presenting;
    m_maximized.reset();
    arrange();
}

void Stage::setShowsMessages(bool shows)
{
    if (std::exchange(m_showsMessages, shows) != shows) {
        applySizes();
    }
}

void Stage::setStripWanted(bool wanted)
{
    if (std::exchange(m_wantsStrip, wanted) != wanted) {
        arrange();
    }
}

void Stage::resetForRun()
{
    m_splitForRun = false;
    m_suggestedShare = 0;
    m_maximized.reset();
    const bool edits = isInFront(PanelId::Scenario);
    for (const auto id : {PanelId::Episodes, PanelId::Cluster, PanelId::Timeline}) {
        at(id).raised = ++m_raises;
    }
    // Keep the editor in front, because typing in it opens new runs.
    if (edits) {
        at(PanelId::Scenario).raised = ++m_raises;
    }
    arrange();
}

void Stage::suggestUpperPercent(int percent)
{
    m_suggestedShare = percent;
    applySizes();
}

QByteArray Stage::saveState() const
{
    return QStringLiteral("%1 %2 %3 %4 %5")
        .arg(m_sizes.column)
        .arg(m_sizes.aside)
        .arg(m_sizes.upper)
        .arg(m_sizes.side)
        .arg(m_split ? 1 : 0)
        .toLatin1();
}

void Stage::restoreState(const QByteArray& saved)
{
    const auto words = saved.split(' ');
    const auto number = [&words](qsizetype index, int maximum) {
        const int value = words.value(index).toInt();
        return value > 0 && value <= maximum ? value : 0;
    };
    m_sizes = {number(0, widestSaved), number(1, widestSaved), number(2, 99), number(3, 99)};
    m_split = number(4, 1) == 1;
    arrange();
}

void Stage::restoreFrom(const Stage& old)
{
    for (auto& each : m_panels) {
        each.raised = old.panel(each.id).raised;
    }
    at(PanelId::InFlight).offered = old.panel(PanelId::InFlight).offered;
    m_raises = old.m_raises;
    m_splitForRun = old.m_splitForRun;
    restoreState(old.saveState());
}

void Stage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const auto before = std::pair(m_narrow, m_wide);
    m_narrow = width() < narrowBelow;
    m_wide = width() >= wideFrom;
    if (before != std::pair(m_narrow, m_wide)) {
        arrange();
    } else {
        applySizes();
    }
}

/// Intercepts the mouse's back button. The pictures accept every mouse button, so the event would
/// never propagate to the stage.
bool Stage::eventFilter(QObject* watched, QEvent* event)
{
    const bool isBack =
        (event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick)
        && static_cast<QMouseEvent*>(event)->button() == Qt::BackButton
        && isAncestorOf(qobject_cast<QWidget*>(watched));
    if (isBack) {
        emit backRequested();
    }
    return isBack;
}

void Stage::paintEvent(QPaintEvent* /*event*/)
{
    QPainter(this).fillRect(rect(), m_theme.colorOf(render::ColorRole::Background));
}

void Stage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_maximized) {
        maximizePane(std::nullopt);
    } else if (event->key() == Qt::Key_Escape) {
        emit backRequested();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::window
