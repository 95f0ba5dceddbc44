#include "views/panels/stepping/choice_list_view.h"

#include "views/common/run/stepping/act_menus.h"
#include "views/common/theme/text.h"
#include "views/panels/stepping/choice_details.h"
#include "views/panels/stepping/choice_row.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>
#include <QMenu>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace lightcone::panels::stepping {

using common::run::ManualStepper;
using common::theme::Space;
using GroupKind = session::ChoiceGroup::Kind;

namespace {

/// Limits the rows that are built at once, because a run under load can have thousands of messages
/// in flight.
constexpr std::size_t rowsAtOnce = 40;

/// A label that ends with … where its text does not fit.
class GroupTitle final : public QLabel
{
public:
    explicit GroupTitle(const QString& title)
    {
        setTextFormat(Qt::PlainText);
        setAccessibleName(title);
        setToolTip(plainTooltip(title));
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        setText(title);
    }

protected:
    void resizeEvent(QResizeEvent* /*event*/) override
    {
        setText(fontMetrics().elidedText(accessibleName(), Qt::ElideRight, contentsRect().width()));
    }
};

} // namespace

QToolButton* makeStepLink(const QString& text, const QString& hint, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setText(text);
    button->setToolTip(hint);
    button->setProperty("link", true);
    button->setProperty("flush", true);
    button->setFocusPolicy(Qt::NoFocus); // each link has a keyboard shortcut
    return button;
}

ChoiceListView::ChoiceListView(const common::theme::Theme& theme, common::run::RunView& run,
                               QWidget* parent)
    : QScrollArea(parent)
    , m_theme(theme)
    , m_run(run)
    , m_stepper(run.stepper())
    , m_lines(new QVBoxLayout(new QWidget(this)))
    , m_details(new ChoiceDetails(theme, run, m_lines->parentWidget()))
    , m_maxRowsOfGroup(rowsAtOnce)
{
    m_lines->setContentsMargins(0, 0, 0, 0);
    m_lines->setSpacing(0);
    m_lines->parentWidget()->setMinimumWidth(1);
    setWidget(m_lines->parentWidget());
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (const auto signal :
         {&ManualStepper::listChanged, &ManualStepper::modeChanged, &ManualStepper::previewAdded}) {
        connect(&m_stepper, signal, this, &ChoiceListView::refresh);
    }
    // The layout places the rows only when the event loop runs again.
    connect(&m_stepper, &ManualStepper::listChanged, this, [this] {
        QTimer::singleShot(0, this, [this] {
            const auto selected =
                std::ranges::find(m_shown, m_stepper.state().selected(),
                                  [](const auto& each) { return each.row->index(); });
            if (selected != m_shown.end()) {
                ensureWidgetVisible(m_details, 0, 0);
                ensureWidgetVisible(selected->line, 0, Space::section);
            }
        });
    });
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        m_builtMoment.reset();
        refresh();
    });
    refresh();
}

void ChoiceListView::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    // The number of chips per row depends on the width.
    if (m_builtWidth != width()) {
        m_builtMoment.reset();
        refresh();
    }
}

void ChoiceListView::showAllRequests()
{
    if (m_run.trace()) {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        common::run::ActMenus::addRequestCommands(*menu, m_run);
        menu->popup(underMouse() ? QCursor::pos() : mapToGlobal(rect().center()));
    }
}

void ChoiceListView::refresh()
{
    const auto& state = m_stepper.state();
    if (m_builtMoment != state.moment() || m_builtEntries != state.listedEntries(m_unfoldsBundle)
        || std::ranges::none_of(
            m_shown, [&](const auto& each) { return each.row->index() == state.selected(); })) {
        rebuild();
    }
    for (const auto& [row, line] : m_shown) {
        const auto* preview = state.previewOf(row->index());
        const bool isSelected = row->index() == state.selected();
        row->setState(isSelected, preview != nullptr && !preview->violations.empty());
        if (isSelected) {
            m_lines->removeWidget(m_details);
            m_lines->insertWidget(m_lines->indexOf(line) + 1, m_details);
            m_details->refresh();
        }
    }
    m_details->setVisible(!m_shown.empty());
}

void ChoiceListView::rebuild()
{
    m_lines->removeWidget(m_details);
    while (const auto item = std::unique_ptr<QLayoutItem>(m_lines->takeAt(0))) {
        if (auto* line = item->widget()) {
            line->hide();
            line->deleteLater(); // this call may come from a click on the line
        }
    }
    m_shown.clear();
    const auto& state = m_stepper.state();
    const auto& list = state.list();
    m_builtMoment = state.moment();
    m_builtEntries = state.listedEntries(m_unfoldsBundle);
    m_builtWidth = width();
    for (std::span rest = m_builtEntries; !rest.empty();) {
        const auto group = list.entries[rest.front()].group;
        const auto end = std::ranges::find_if(
            rest, [&](std::size_t index) { return list.entries[index].group != group; });
        std::vector entries(rest.begin(), end);
        rest = rest.subspan(entries.size());
        const auto total = entries.size();
        std::erase_if(entries, [&, first = entries.front()](std::size_t index) {
            return index - first >= m_maxRowsOfGroup && index != state.selected();
        });
        addHeading(group);
        list.groups[group].isRow() ? addChips(entries) : addRows(entries);
        if (total > entries.size()) {
            auto* more =
                makeStepLink(tr("Show %n more", nullptr, static_cast<int>(total - entries.size())),
                             {}, widget());
            connect(more, &QToolButton::clicked, this, [this] {
                m_maxRowsOfGroup += rowsAtOnce;
                m_builtMoment.reset();
                refresh();
            });
            m_lines->addWidget(more);
        }
    }
    if (m_shown.empty() && m_stepper.hasCurrentList()) {
        auto* nothing = new QLabel(tr("No message is in flight and no timer is set."));
        nothing->setProperty("kind", "muted");
        nothing->setWordWrap(true);
        m_lines->addWidget(nothing);
    }
    m_lines->addStretch(1);
    for (int i = 0; i + 1 < m_lines->count(); ++i) {
        // Show the new lines now. Otherwise the list would be empty for one frame.
        m_lines->itemAt(i)->widget()->show();
    }
}

void ChoiceListView::addHeading(std::size_t group)
{
    const auto& shown = m_stepper.state().list().groups[group];
    const bool isBundle = shown.kind == GroupKind::Heartbeats && shown.deliverLines.size() > 1;
    if (shown.title.empty() && !isBundle) {
        return;
    }
    auto* heading = new QWidget(widget());
    auto* row = new QHBoxLayout(heading);
    row->setContentsMargins(Space::small, m_lines->count() > 0 ? Space::small : 0, Space::tight, 2);
    row->setSpacing(Space::small);
    auto* title = new GroupTitle(isBundle ? tr("Routine messages") : q(shown.title));
    title->setStyleSheet(
        QStringLiteral("color: %1; font-weight: 600;").arg(m_theme.colorOf(shown.color).name()));
    row->addWidget(title, 1);
    const auto addLink = [&](const QString& text, const QString& hint, auto command) {
        auto* link = makeStepLink(text, hint, heading);
        connect(link, &QToolButton::clicked, this, command);
        row->addWidget(link);
    };
    if (isBundle) {
        addLink(m_unfoldsBundle ? tr("Hide") : tr("Show"), {}, [this] {
            m_unfoldsBundle = !m_unfoldsBundle;
            m_builtMoment.reset();
            refresh();
        });
    } else if (shown.kind == GroupKind::Requests && !m_stepper.state().list().allowed) {
        addLink(tr("Other requests"), tr("All requests and receivers (R)"),
                [this] { showAllRequests(); });
    } else if (shown.dropLines.size() > 1) {
        if (!shown.deliverLines.empty()) {
            addLink(tr("Deliver all"), tr("Delivers the messages of this group (Shift+Enter)"),
                    [this, lines = shown.deliverLines] { m_stepper.act(lines); });
        }
        addLink(tr("Drop all"), tr("Loses the messages of this group (Shift+D)"),
                [this, lines = shown.dropLines] { m_stepper.act(lines); });
    }
    // In a narrow list, the title gets a line of its own.
    auto bold = font();
    bold.setWeight(QFont::DemiBold);
    if (row->count() > 1
        && QFontMetrics(bold).horizontalAdvance(title->accessibleName())
                + row->minimumSize().width()
            > width() - verticalScrollBar()->sizeHint().width()) {
        row->removeWidget(title);
        row->addStretch(1);
        title->setContentsMargins(Space::small, row->contentsMargins().top(), 0, 0);
        row->setContentsMargins(Space::small, 0, 0, 2);
        m_lines->addWidget(title);
    }
    m_lines->addWidget(heading);
}

void ChoiceListView::addRows(std::span<const std::size_t> entries)
{
    for (const auto index : entries) {
        auto* row = makeRow(index, false, widget());
        m_lines->addWidget(row);
        m_shown.push_back({row, row});
    }
}

/// Adds the entries as chips of equal width, which wrap if they do not fit into one row.
void ChoiceListView::addChips(std::span<const std::size_t> entries)
{
    auto* line = new QWidget(widget());
    auto* grid = new QGridLayout(line);
    grid->setContentsMargins(Space::small, 0, Space::tight, Space::tight);
    grid->setSpacing(Space::tight);
    std::vector<ChoiceRow*> chips;
    int widest = 1;
    for (const auto index : entries) {
        chips.push_back(makeRow(index, true, line));
        widest = std::max(widest, chips.back()->sizeHint().width() + Space::tight);
    }
    const int room = width() - Space::small - verticalScrollBar()->sizeHint().width();
    const int columns = std::clamp(room / widest, 1, static_cast<int>(chips.size()));
    for (int i = 0; auto* chip : chips) {
        grid->addWidget(chip, i / columns, i % columns);
        grid->setColumnStretch(i++ % columns, 1);
        m_shown.push_back({chip, line});
    }
    m_lines->addWidget(line);
}

ChoiceRow* ChoiceListView::makeRow(std::size_t index, bool isChip, QWidget* parent)
{
    const auto& entry = m_stepper.entries()[index];
    auto* row = new ChoiceRow(m_theme, index, entry, isChip, parent);
    connect(row, &ChoiceRow::clicked, this, [this, index] {
        parentWidget()->setFocus(Qt::MouseFocusReason);
        m_stepper.select(index);
    });
    // A double click takes the selected choice, not this row's. The first click may have moved
    // another row under the mouse.
    connect(row, &ChoiceRow::doubleClicked, &m_stepper, &ManualStepper::chooseSelected);
    if (entry.isSingleMessage()) {
        row->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(row, &QWidget::customContextMenuRequested, this,
                [this, row, message = entry.choice.message](QPoint at) {
                    if (m_stepper.hasCurrentList()) {
                        auto* menu = new QMenu(this);
                        menu->setAttribute(Qt::WA_DeleteOnClose);
                        common::run::ActMenus::addMessageCommands(*menu, m_run, message);
                        menu->popup(row->mapToGlobal(at));
                    }
                });
    }
    return row;
}

} // namespace lightcone::panels::stepping
