#include "views/panels/stepping/choice_list_view.h"

#include "views/common/theme/text.h"
#include "views/panels/stepping/choice_button.h"
#include "views/panels/stepping/choice_row.h"
#include "views/panels/stepping/list_content.h"
#include "views/panels/stepping/two_columns.h"

#include <QBoxLayout>
#include <QLabel>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace lightcone::panels::stepping {

using common::run::ManualStepper;
using common::theme::Space;
using GroupKind = session::ChoiceGroup::Kind;

namespace {

/// Limits the rows that are built at once, because a run under load can have thousands of messages
/// in flight.
constexpr std::size_t rowsAtOnce = 40;

constexpr int groupGap = Space::tight + 1;

/// A label that ends with … where its text does not fit.
class GroupTitle final : public QLabel
{
public:
    GroupTitle(const common::theme::Theme& theme, const session::ChoiceGroup& group,
               bool isPresented)
    {
        using common::theme::FontSize;
        const auto title = q(group.title);
        const auto own = isPresented ? theme.font(render::Typeface::Ui, FontSize::large)
                                     : theme.font(render::Typeface::UiBold, FontSize::body);
        const auto color = theme.colorOf(isPresented ? render::ColorRole::Text : group.color);
        setStyleSheet(QStringLiteral("QLabel { color: %1; font-size: %2pt; font-weight: %3; }")
                          .arg(color.name(), QString::number(own.pointSizeF()),
                               QString::number(own.weight())));
        setTextFormat(Qt::PlainText);
        setAccessibleName(title);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        setText(title);
        m_wholeWidth = QFontMetrics(own).horizontalAdvance(title) + Space::tight;
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        return {m_wholeWidth, QLabel::sizeHint().height()};
    }

protected:
    void resizeEvent(QResizeEvent* /*event*/) override
    {
        setText(fontMetrics().elidedText(accessibleName(), Qt::ElideRight, contentsRect().width()));
        setToolTip(text() == accessibleName() ? QString() : plainTooltip(accessibleName()));
    }

private:
    int m_wholeWidth = 0;
};

int widthOfLinks(const std::vector<QToolButton*>& links)
{
    int width = 0;
    for (const auto* link : links) {
        width += link->sizeHint().width() + Space::small;
    }
    return width;
}

} // namespace

ChoiceListView::ChoiceListView(const common::theme::Theme& theme, common::run::RunView& run,
                               QWidget* parent)
    : QScrollArea(parent)
    , m_theme(theme)
    , m_stepper(run.stepper())
    , m_commands(run, *this)
    , m_content(new ListContent(theme, this))
    , m_lines(new QVBoxLayout(m_content))
    , m_maxRowsOfGroup(rowsAtOnce)
{
    m_lines->setContentsMargins(0, 0, 0, 0);
    m_lines->setSpacing(0);
    setWidget(m_content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (const auto signal :
         {&ManualStepper::listChanged, &ManualStepper::modeChanged, &ManualStepper::previewAdded}) {
        connect(&m_stepper, signal, this, &ChoiceListView::refresh);
    }
    connect(&theme, &common::theme::Theme::changed, this, &ChoiceListView::refreshAnew);
    refresh();
}

void ChoiceListView::setPresented(bool presented)
{
    if (std::exchange(m_isPresented, presented) != presented) {
        refreshAnew();
    }
}

void ChoiceListView::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    // The number of chips per line depends on the width, and the room for previews on the height.
    if (m_builtSize != size()) {
        refreshAnew();
    }
}

void ChoiceListView::leaveEvent(QEvent* /*event*/)
{
    m_stepper.hover(std::nullopt);
}

void ChoiceListView::showAllRequests()
{
    m_commands.showAllRequests(underMouse() ? QCursor::pos() : mapToGlobal(rect().center()));
}

void ChoiceListView::refreshAnew()
{
    m_builtSize = {};
    refresh();
}

void ChoiceListView::refresh()
{
    const auto& state = m_stepper.state();
    const bool isNewList = m_builtMoment != state.moment();
    const auto kept = state.isHovered() ? m_keptInView : state.highlighted();
    const bool hasMoved = std::exchange(m_keptInView, kept) != kept;
    if (auto entries = entriesToShow();
        isNewList || m_builtSize != size() || entries != m_builtEntries) {
        m_builtEntries = std::move(entries);
        rebuild();
    }
    if (isNewList || hasMoved) {
        // The layout places the rows only when the event loop runs again.
        QTimer::singleShot(0, this, &ChoiceListView::revealSelection);
    }
    showSelection();
    emit refreshed();
}

void ChoiceListView::showSelection()
{
    const auto& state = m_stepper.state();
    ListContent::Highlight highlight{.gap = m_previewGap, .indent = ChoiceRow::textIndent()};
    for (const auto& [row, line] : m_shown) {
        const auto* preview = state.previewOf(row->index());
        const bool isHighlighted = row->index() == state.highlighted();
        row->setState(isHighlighted, preview != nullptr && !preview->violations.empty());
        // An audience sees the buttons only while the presenter points at their row.
        const bool offersButtons = isHighlighted && row->index() == state.selected()
            && !row->isChip() && (!m_isPresented || state.isPointedAt());
        if (offersButtons && !row->hasButtons()) {
            row->setButtons(m_commands.makeButtons(*row));
        }
        row->showButtons(offersButtons);
        if (isHighlighted && !row->isChip()) {
            highlight.line = line;
        }
    }
    m_showsPreview = m_previewGap > 0 && highlight.line;
    if (const auto* preview = state.previewOf(state.selected());
        preview != nullptr && showsPreview()) {
        const bool violates = !preview->violations.empty();
        highlight.preview = q(violates ? preview->violations.front() : preview->outcome);
        highlight.color = violates ? render::ColorRole::Bad : render::ColorRole::Muted;
    }
    m_content->setHighlight(std::move(highlight));
}

/// Scrolls to the selected row. After a click, previews the row that is now under the mouse, since
/// the next click would take that row.
void ChoiceListView::revealSelection()
{
    const bool followsMouse = std::exchange(m_wasClicked, false) && underMouse();
    for (const auto& [row, line] : m_shown) {
        if (row->index() == m_keptInView) {
            ensureWidgetVisible(line, 0, m_isPresented ? 0 : Space::section);
        }
    }
    const auto* pointed = childAt(mapFromGlobal(QCursor::pos()));
    if (const auto* row = qobject_cast<const ChoiceRow*>(pointed); row != nullptr && followsMouse) {
        m_stepper.hover(row->index());
    }
}

/// Returns the listed entries, without those that wait behind *Show more*. A presentation has its
/// requests in a menu, unless a puzzle allows only a few.
std::vector<std::size_t> ChoiceListView::entriesToShow() const
{
    const auto& state = m_stepper.state();
    std::vector<std::size_t> counts(state.list().groups.size());
    std::vector<std::size_t> shown;
    for (const auto index : state.listedEntries()) {
        const auto& entry = state.list().entries[index];
        const bool isInMenu = m_isPresented && !state.list().allowed
            && entry.choice.kind == session::Choice::Kind::Request;
        if ((++counts[entry.group] <= m_maxRowsOfGroup && !isInMenu) || index == m_keptInView) {
            shown.push_back(index);
        }
    }
    return shown;
}

void ChoiceListView::rebuild()
{
    m_showsSentences = m_isPresented && hasRoomForSentences();
    buildLines();
    if (m_showsSentences && m_previewGap == 0) {
        m_showsSentences = false;
        buildLines();
    }
}

/// Returns true if each choice's sentence fits into its row, together with the buttons that appear
/// on hover. Otherwise all rows use the short form, so that hovering changes no row's text.
bool ChoiceListView::hasRoomForSentences() const
{
    const auto& list = m_stepper.state().list();
    return std::ranges::all_of(m_builtEntries, [&](std::size_t index) {
        const auto& entry = list.entries[index];
        return list.groups[entry.group].hasChips()
            || (entry.remark.empty() && ChoiceRow::widthOfSentence(m_theme, entry) <= width());
    });
}

void ChoiceListView::clearLines()
{
    while (const auto item = std::unique_ptr<QLayoutItem>(m_lines->takeAt(0))) {
        if (auto* line = item->widget()) {
            line->hide();
            line->deleteLater(); // this call may come from a click on the line
        }
    }
    if (m_faultLines) {
        m_faultLines->hide();
        m_faultLines->deleteLater();
    }
    m_faultLines = new QWidget(this);
    auto* faults = new QVBoxLayout(m_faultLines);
    faults->setContentsMargins(0, 0, 0, 0);
    faults->setSpacing(0);
    m_shown.clear();
    m_rowLines.clear();
}

void ChoiceListView::buildLines()
{
    clearLines();
    const auto& list = m_stepper.state().list();
    m_builtMoment = m_stepper.state().moment();
    m_builtSize = size();
    std::span<const std::size_t> rest = m_builtEntries;
    for (std::size_t group = 0; group < list.groups.size(); ++group) {
        const auto end = std::ranges::find_if(
            rest, [&](std::size_t index) { return list.entries[index].group != group; });
        addGroup(group, {rest.begin(), end});
        rest = {end, rest.end()};
    }
    if (m_isPresented) {
        addFoldedGroups();
    }
    if (list.entries.empty() && m_stepper.hasCurrentList()) {
        auto* nothing = new QLabel(tr("No message is in flight and no timer is set."));
        nothing->setProperty("kind", "muted");
        nothing->setWordWrap(true);
        m_lines->addWidget(nothing);
    }
    int height = placeFaultLines();
    for (int i = 0; i < m_lines->count(); ++i) {
        // Show the new lines now. Otherwise the list would be empty for one frame.
        auto* line = m_lines->itemAt(i)->widget();
        line->show();
        height += line->sizeHint().height();
    }
    const auto rows =
        std::ranges::count(m_shown, false, [](const auto& each) { return each.row->isChip(); });
    const bool hasRoom = height + rows * m_content->previewHeight() <= contentsRect().height();
    m_previewGap = m_isPresented && hasRoom ? m_content->previewHeight() : 0;
    for (const auto& [row, line] : m_shown) {
        if (m_previewGap > 0 && !row->isChip()) {
            m_lines->insertSpacing(m_lines->indexOf(line) + 1, m_previewGap);
        }
    }
    if (m_isPresented && !m_showsSentences && height > contentsRect().height()) {
        foldIntoColumns();
    }
    m_lines->addStretch(1);
}

void ChoiceListView::foldIntoColumns()
{
    constexpr int minColumnWidth = 150; // for a route and the buttons
    if (m_rowLines.size() > 2 && width() >= 2 * minColumnWidth) {
        for (auto* line : m_rowLines) {
            m_lines->removeWidget(line);
        }
        auto* columns = arrangeInTwoColumns(m_rowLines, m_content);
        m_lines->insertWidget(0, columns);
        columns->show();
    }
}

/// Pins the restarts and crashes below the scrolled lines, so that they are always in reach and in
/// one place. The lines of a large cluster scroll with the others. Returns the pinned height.
int ChoiceListView::placeFaultLines()
{
    const int needed = m_faultLines->sizeHint().height();
    const auto room = contentsRect();
    const int pinned = needed <= room.height() / 2 ? std::max(needed, 0) : 0;
    setViewportMargins(0, 0, 0, pinned);
    if (pinned > 0) {
        m_faultLines->setGeometry(room.x(), room.bottom() + 1 - pinned,
                                  usableWidth() + Space::small + Space::tight, pinned);
        m_faultLines->show();
    } else {
        m_lines->addWidget(m_faultLines);
    }
    return pinned;
}

void ChoiceListView::addGroup(std::size_t group, std::span<const std::size_t> entries)
{
    const auto& state = m_stepper.state();
    const auto& shown = state.list().groups[group];
    if (m_isPresented && entries.empty()) {
        return;
    }
    if (shown.hasChips()) {
        addChips(group, entries);
    } else {
        if (!m_isPresented && !shown.title.empty()) {
            addHeading(shown, makeLinks(group, entries.size()));
        } else if (!m_showsSentences && !shown.title.empty()) {
            auto* title = m_rowLines.emplace_back(new GroupTitle(m_theme, shown, false));
            title->setContentsMargins(Space::small, 0, 0, 0);
            m_lines->addWidget(title);
        }
        for (const auto index : entries) {
            auto* row = makeRow(index, false, m_content);
            m_lines->addWidget(row);
            m_shown.push_back({row, row});
            m_rowLines.push_back(row);
        }
    }
    const auto listed = std::ranges::count(state.listedEntries(), group, [&](std::size_t index) {
        return state.list().entries[index].group;
    });
    if (const auto rest = listed - std::ssize(entries);
        rest > 0 && entries.size() >= m_maxRowsOfGroup) {
        auto* more =
            makeChoiceLink(tr("Show %n more", nullptr, static_cast<int>(rest)), {}, m_content);
        connect(more, &QToolButton::clicked, this, [this] {
            m_maxRowsOfGroup += rowsAtOnce;
            refresh();
        });
        m_lines->addWidget(more);
    }
}

std::vector<QToolButton*> ChoiceListView::makeLinks(std::size_t group, std::size_t shownCount)
{
    const auto& state = m_stepper.state();
    const auto& shown = state.list().groups[group];
    std::vector<QToolButton*> links;
    const auto add = [&](const QString& text, const QString& hint, auto command) {
        connect(links.emplace_back(makeChoiceLink(text, hint, m_content)), &QToolButton::clicked,
                this, command);
    };
    if (const auto unfolds = session::SteppingOptions::unfolding(shown.kind)) {
        const bool isUnfolded = state.options().*unfolds;
        const auto all =
            std::ranges::count(state.list().entries, group, &session::ChoiceEntry::group);
        if (isUnfolded || std::cmp_less(shownCount, all)) {
            add(isUnfolded ? tr("Hide") : tr("Show"), {}, [this, unfolds] {
                auto options = m_stepper.options();
                options.*unfolds = !(options.*unfolds);
                m_stepper.setOptions(options);
                refreshAnew();
            });
        }
    } else if (shown.kind == GroupKind::Requests && !state.list().allowed) {
        add(tr("Other requests"), tr("All requests and receivers (R)"),
            [this] { showAllRequests(); });
    } else if (shown.dropLines.size() > 1) {
        if (!shown.deliverLines.empty()) {
            add(tr("Deliver all"), tr("Delivers the messages of this group (Shift+Enter)"),
                [this, lines = shown.deliverLines] { m_stepper.act(lines); });
        }
        add(tr("Drop all"), tr("Loses the messages of this group (Shift+D)"),
            [this, lines = shown.dropLines] { m_stepper.act(lines); });
    }
    return links;
}

/// Leaves out the scroll bar even while it is hidden, so that it changes no line by appearing.
int ChoiceListView::usableWidth() const
{
    return width() - Space::small - Space::tight - verticalScrollBar()->sizeHint().width();
}

void ChoiceListView::addHeading(const session::ChoiceGroup& group,
                                const std::vector<QToolButton*>& links)
{
    auto* heading = new QWidget(m_content);
    auto* row = new QHBoxLayout(heading);
    const int top = m_lines->count() > 0 ? groupGap : 0;
    row->setContentsMargins(Space::small, top, Space::tight, 2);
    row->setSpacing(Space::small);
    auto* title = new GroupTitle(m_theme, group, m_isPresented);
    // In a narrow list, the title gets a line of its own.
    if (links.size() > 1 && title->sizeHint().width() + widthOfLinks(links) > usableWidth()) {
        title->setContentsMargins(Space::small, top, 0, 0);
        row->setContentsMargins(Space::small, 0, 0, 2);
        row->setAlignment(Qt::AlignLeft);
        m_lines->addWidget(title);
    } else {
        row->addWidget(title, 1);
    }
    for (auto* link : links) {
        row->addWidget(link);
    }
    m_lines->addWidget(heading);
}

/// Fills a line of the list with widgets that wrap as words do. The first widget stands alone if
/// the others then fit into one row.
void ChoiceListView::wrapInto(QWidget& line, const std::vector<QWidget*>& widgets)
{
    auto* rows = new QVBoxLayout(&line);
    const bool isSetOff = !m_isPresented && m_lines->count() > 0;
    rows->setContentsMargins(Space::small, isSetOff ? groupGap : 2, Space::tight, 1);
    rows->setSpacing(2);
    int widthOfOthers = -Space::tight;
    for (const auto* widget : std::span(widgets).subspan(1)) {
        widthOfOthers += widget->sizeHint().width() + Space::tight;
    }
    QHBoxLayout* row = nullptr;
    int room = 0;
    for (auto* widget : widgets) {
        const int needed = std::min(widget->sizeHint().width(), std::max(usableWidth(), 1));
        if (row == nullptr || needed > room) {
            row = new QHBoxLayout;
            row->setSpacing(Space::tight);
            row->addStretch(1);
            rows->addLayout(row);
            room = usableWidth();
        }
        widget->setFixedWidth(needed);
        widget->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
        row->insertWidget(row->count() - 1, widget);
        room -= needed + Space::tight;
        if (widget == widgets.front() && widthOfOthers > room && widthOfOthers <= usableWidth()) {
            room = 0;
        }
    }
}

void ChoiceListView::addChips(std::size_t group, std::span<const std::size_t> entries)
{
    const auto& list = m_stepper.state().list();
    const auto kind = list.groups[group].kind;
    std::vector indexes(entries.begin(), entries.end());
    // A node that is down leaves a gap among the crashes, so that the other chips stay in place.
    for (const auto index : m_builtEntries) {
        if (kind == GroupKind::Crashes
            && list.entries[index].choice.kind == session::Choice::Kind::Restart) {
            indexes.push_back(index);
        }
    }
    std::ranges::stable_sort(indexes, {},
                             [&](std::size_t index) { return list.entries[index].choice.node; });
    auto* parent = kind >= GroupKind::Restarts ? m_faultLines.get() : m_content;
    auto* line = new QWidget(parent);
    std::vector<QWidget*> widgets{new GroupTitle(m_theme, list.groups[group], m_isPresented)};
    std::vector<QWidget*> gaps;
    for (const auto index : indexes) {
        auto* chip = makeRow(index, true, line);
        widgets.push_back(chip);
        if (list.entries[index].group == group) {
            m_shown.push_back({chip, line});
        } else {
            gaps.push_back(chip);
        }
    }
    std::ranges::copy(makeLinks(group, entries.size()), std::back_inserter(widgets));
    wrapInto(*line, widgets);
    for (auto* gap : gaps) {
        auto policy = gap->sizePolicy();
        policy.setRetainSizeWhenHidden(true);
        gap->setSizePolicy(policy);
        gap->hide();
    }
    parent->layout()->addWidget(line);
}

/// Adds the last line of a presentation, with a link for each group that has no line of its own.
void ChoiceListView::addFoldedGroups()
{
    const auto& list = m_stepper.state().list();
    std::vector<QWidget*> links;
    for (std::size_t group = 0; group < list.groups.size(); ++group) {
        const auto kind = list.groups[group].kind;
        const bool hasLine = std::ranges::contains(
            m_builtEntries, group, [&](std::size_t index) { return list.entries[index].group; });
        if (kind == GroupKind::Requests || (kind == GroupKind::RoutineTimers && !hasLine)) {
            for (auto* link : makeLinks(group, 0)) {
                link->setText(escapeMnemonics(q(list.groups[group].title)) + u'…');
                links.push_back(link);
            }
        }
    }
    if (!links.empty()) {
        auto* line = new QWidget(m_content);
        wrapInto(*line, links);
        m_lines->addWidget(line);
    }
}

ChoiceRow* ChoiceListView::makeRow(std::size_t index, bool isChip, QWidget* parent)
{
    auto* row = new ChoiceRow(m_theme, index, m_stepper.entries()[index],
                              {isChip, m_isPresented, m_showsSentences}, parent);
    connect(row, &ChoiceRow::hovered, this, [this, index] { m_stepper.hover(index); });
    connect(row, &ChoiceRow::clicked, this, [this, index](ManualStepper::Click click) {
        parentWidget()->setFocus(Qt::MouseFocusReason);
        m_wasClicked = m_wasClicked || click == ManualStepper::Click::Single;
        m_stepper.click(index, click);
    });
    row->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(row, &QWidget::customContextMenuRequested, this,
            [this, row, index](QPoint at) { m_commands.showMenu(index, row->mapToGlobal(at)); });
    return row;
}

} // namespace lightcone::panels::stepping
