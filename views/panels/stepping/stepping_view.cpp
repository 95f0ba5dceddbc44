#include "views/panels/stepping/stepping_view.h"

#include "views/common/run/event_formatter.h"
#include "views/common/run/stepping/act_menus.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/stepping/choice_details.h"
#include "views/panels/stepping/choice_row.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QScrollArea>
#include <QTextDocument>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace lightcone::panels::stepping {

using common::run::ManualStepper;
using common::theme::FontSize;

namespace {

/// A run under load can have thousands of messages in flight.
constexpr std::size_t rowsAtOnce = 40;

QToolButton* makeStepLink(const QString& text, const QString& hint, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setText(text);
    button->setToolTip(hint);
    button->setProperty("link", true);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

/// Returns the name of an invariant that the step has violated, or an empty string.
QString violationAfter(const common::run::RunView& run, EventId step)
{
    if (!run.hasEvent(step)) {
        return {};
    }
    const auto& trace = *run.trace();
    const auto& invariants = trace.about().card.invariants;
    for (EventId id(step.value + 1); run.hasEvent(id) && !trace::isStep(trace[id]); ++id.value) {
        if (trace[id].kind == trace::Kind::Violation && trace[id].tag < invariants.size()) {
            return common::run::EventFormatter::protocolText(trace.about(),
                                                             invariants[trace[id].tag].name);
        }
    }
    return {};
}

} // namespace

SteppingView::SteppingView(const common::theme::Theme& theme, common::run::RunView& run,
                           QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_lastStep(new QLabel(this))
    , m_nextTitle(new QLabel(this))
    , m_deliverAll(makeStepLink(tr("Deliver all"),
                                tr("Delivers all messages that are in flight now (A)"), this))
    , m_scroll(new QScrollArea(this))
    , m_requests(makeStepLink(tr("Other requests"), tr("All requests and receivers (R)"), this))
    , m_syncs(new QCheckBox(tr("Show disk syncs"), this))
    , m_details(new ChoiceDetails(theme, run, this))
    , m_maxRows(rowsAtOnce)
{
    using common::theme::Space;
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Next steps"));
    m_details->hide();
    auto* content = new QWidget(m_scroll);
    content->setMinimumWidth(1);
    m_rowLayout = new QVBoxLayout(content);
    m_rowLayout->setContentsMargins(0, 0, 0, 0);
    m_rowLayout->setSpacing(0);
    m_more = makeStepLink({}, {}, content);
    m_nothing = new QLabel(tr("No message is in flight and no timer is set."), content);
    m_nothing->setProperty("kind", "muted");
    m_nothing->setWordWrap(true);
    m_rowLayout->addWidget(m_more);
    m_rowLayout->addWidget(m_nothing);
    m_rowLayout->addStretch(1);
    m_scroll->setWidget(content);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::small, Space::small, Space::small, 0);
    rows->setSpacing(Space::tight);
    rows->addLayout(makeHeading());
    rows->addWidget(m_scroll, 1);
    rows->addLayout(makeFooter());

    auto& stepper = run.stepper();
    connect(m_more, &QToolButton::clicked, this, [this] {
        m_maxRows += rowsAtOnce;
        refreshRows();
    });
    connect(&stepper, &ManualStepper::listChanged, this, &SteppingView::refresh);
    connect(&stepper, &ManualStepper::modeChanged, this, &SteppingView::refresh);
    connect(&stepper, &ManualStepper::previewAdded, this, &SteppingView::refreshRows);
    connect(&theme, &common::theme::Theme::changed, this, &SteppingView::refresh);
    stepper.refreshTexts(); // this window may have another language than the one before
    refresh();
}

QLayout* SteppingView::makeHeading()
{
    using common::theme::Space;
    auto* title = new QLabel(tr("LAST STEP"), this);
    title->setProperty("kind", "section");
    m_nextTitle->setProperty("kind", "section");
    m_lastStep->setObjectName(QStringLiteral("lastStep"));
    m_lastStep->setTextFormat(Qt::RichText);
    m_lastStep->setWordWrap(true);
    m_lastStep->setMinimumWidth(1);
    m_lastStep->setAlignment(Qt::AlignTop);
    // A fixed height keeps the first row, and its buttons, in place.
    m_lastStep->setFixedHeight(
        2 * QFontMetrics(m_theme.font(render::Typeface::UiBold, FontSize::large)).lineSpacing()
        + fontMetrics().lineSpacing() + 2);
    connect(m_lastStep, &QLabel::linkActivated, this,
            [this] { emit ruleRequested(m_run.stepper().lastStep().rule); });
    connect(m_deliverAll, &QToolButton::clicked, &m_run.stepper(), &ManualStepper::deliverAll);

    auto* next = new QHBoxLayout;
    next->addWidget(m_nextTitle, 1);
    next->addWidget(m_deliverAll);
    auto* rows = new QVBoxLayout;
    rows->setContentsMargins(Space::small, 0, Space::tight, 0);
    rows->setSpacing(2);
    rows->addWidget(title);
    rows->addWidget(m_lastStep);
    rows->addLayout(next);
    return rows;
}

QLayout* SteppingView::makeFooter()
{
    auto* menu = new QMenu(m_requests);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        if (m_run.trace()) {
            common::run::ActMenus::addRequestCommands(*menu, m_run);
        }
    });
    m_requests->setMenu(menu);
    m_requests->setPopupMode(QToolButton::InstantPopup);
    m_syncs->setFocusPolicy(Qt::TabFocus);
    m_syncs->setToolTip(tr("Makes each disk sync a step of its own, for example to crash a node "
                           "before its write is durable (S)"));
    connect(m_syncs, &QCheckBox::clicked, &m_run.stepper(), &ManualStepper::setShowsSyncs);
    auto* row = new QHBoxLayout;
    row->addWidget(m_requests);
    row->addStretch(1);
    row->addWidget(m_syncs);
    return row;
}

ChoiceRow* SteppingView::makeRow()
{
    auto* row = new ChoiceRow(m_theme, m_scroll->widget());
    connect(row, &ChoiceRow::clicked, this, [this, row] {
        setFocus(Qt::MouseFocusReason);
        m_run.stepper().select(row->index());
    });
    // The first click has selected a row, and may have moved another one under the mouse.
    connect(row, &ChoiceRow::doubleClicked, &m_run.stepper(), &ManualStepper::chooseSelected);
    connect(row, &ChoiceRow::foldToggled, this, [this, row] {
        if (row->index() < m_run.stepper().entries().size()) {
            isUnfolded(row->index()) = !isUnfolded(row->index());
            refreshRows();
        }
    });
    row->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(row, &QWidget::customContextMenuRequested, this, [this, row](QPoint at) {
        const auto& stepper = m_run.stepper();
        if (stepper.hasCurrentList() && stepper.entries().at(row->index()).isSingleMessage()) {
            auto* menu = new QMenu(this);
            menu->setAttribute(Qt::WA_DeleteOnClose);
            common::run::ActMenus::addMessageCommands(
                *menu, m_run, stepper.entries()[row->index()].choice.message);
            menu->popup(row->mapToGlobal(at));
        }
    });
    m_rowLayout->insertWidget(static_cast<int>(m_rows.size()), row);
    return row;
}

bool& SteppingView::isUnfolded(std::size_t group)
{
    return m_run.stepper().entries()[group].choice.isLost() ? m_showsLost : m_showsHeartbeats;
}

/// Returns the entries that are not folded away. The selected entry never is.
std::vector<std::size_t> SteppingView::listedEntries()
{
    const auto& stepper = m_run.stepper();
    std::vector<std::size_t> listed;
    for (std::size_t i = 0; i < stepper.entries().size(); ++i) {
        const auto group = stepper.entries()[i].group;
        if (!group || isUnfolded(*group) || i == stepper.selected()) {
            listed.push_back(i);
        }
    }
    return listed;
}

void SteppingView::refresh()
{
    const auto& stepper = m_run.stepper();
    m_syncs->setChecked(stepper.showsSyncs());
    m_syncs->setVisible(m_run.abilities().simulate);
    m_requests->setVisible(m_run.trace() && !m_run.trace()->about().card.requests.empty());
    m_nextTitle->setText(stepper.isAtEnd() ? tr("WHAT HAPPENS NEXT?")
                                           : tr("INSTEAD, ON A NEW BRANCH"));
    m_deliverAll->setEnabled(!stepper.deliverableLines().empty());
    refreshLastStep();
    refreshRows();
    // The layout places the rows only when the event loop runs again.
    QTimer::singleShot(0, this, [this] {
        if (m_details->isVisible()) {
            m_scroll->ensureWidgetVisible(m_details->parentWidget(), 0, 0);
        }
    });
}

void SteppingView::refreshLastStep()
{
    constexpr qsizetype maxTitleLength = 76;
    const auto& step = m_run.stepper().lastStep();
    const auto title = step.title.isEmpty() ? tr("Nothing has happened yet") : step.title;
    auto html =
        QStringLiteral("<div style=\"font-weight:600;font-size:%1pt\">%2</div>")
            .arg(QString::number(m_theme.font(render::Typeface::Ui, FontSize::large).pointSizeF()),
                 (title.size() > maxTitleLength ? title.left(maxTitleLength) + u'…' : title)
                     .toHtmlEscaped());
    if (const auto violation = violationAfter(m_run, step.event); !violation.isEmpty()) {
        html += QStringLiteral("<div style=\"font-weight:600;color:%1\">%2</div>")
                    .arg(m_theme.colorOf(render::ColorRole::Bad).name(),
                         tr("This violates “%1”.").arg(violation).toHtmlEscaped());
    } else if (!step.rule.isEmpty()) {
        const auto rule = m_lastStep->fontMetrics().elidedText(
            tr("Rule: %1").arg(step.ruleText), Qt::ElideRight, m_lastStep->width() - 4);
        html += QStringLiteral(
                    "<div><a href=\"rule\" style=\"text-decoration:none;color:%1\">%2</a></div>")
                    .arg(m_theme.colorOf(render::ColorRole::Calm).name(), rule.toHtmlEscaped());
    }
    m_lastStep->setText(html);
    m_lastStep->setToolTip(
        Qt::convertFromPlainText((title + u'\n' + step.ruleText).trimmed(), Qt::WhiteSpaceNormal));
}

void SteppingView::refreshRows()
{
    const auto& stepper = m_run.stepper();
    auto listed = listedEntries();
    const auto total = listed.size();
    if (total > m_maxRows) {
        listed.resize(m_maxRows);
        listed.back() = std::max(listed.back(), stepper.selected());
    }
    while (m_rows.size() < listed.size()) {
        m_rows.push_back(makeRow());
    }
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        m_rows[i]->setVisible(i < listed.size());
        if (i >= listed.size()) {
            continue;
        }
        const auto& entry = stepper.entries()[listed[i]];
        const auto* preview = stepper.previewOf(listed[i]);
        const bool isSelected = listed[i] == stepper.selected();
        m_rows[i]->setEntry(listed[i], entry,
                            {isSelected, entry.isGroup && isUnfolded(listed[i]),
                             preview != nullptr && !preview->violations.isEmpty()});
        if (isSelected) {
            if (m_details->parentWidget() != m_rows[i]) {
                m_rows[i]->layout()->addWidget(m_details);
            }
            m_details->refresh();
            m_details->show();
            setAccessibleDescription(m_rows[i]->accessibleName());
        }
    }
    m_more->setVisible(total > listed.size());
    m_more->setText(tr("Show %n more", nullptr, static_cast<int>(total - listed.size())));
    m_nothing->setVisible(listed.empty() && stepper.hasCurrentList());
}

void SteppingView::moveSelection(int by)
{
    const auto listed = listedEntries();
    const auto selected = std::ranges::find(listed, m_run.stepper().selected());
    if (const auto index = selected - listed.begin() + by;
        index >= 0 && index < std::ssize(listed)) {
        m_run.stepper().select(listed[static_cast<std::size_t>(index)]);
    }
}

bool SteppingView::handleKey(const QKeyEvent& event)
{
    using faults::actions::Verb;
    auto& stepper = m_run.stepper();
    if (!stepper.isActive() || (event.modifiers() & ~Qt::KeypadModifier) != 0) {
        return false;
    }
    switch (event.key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        stepper.chooseSelected();
        return true;
    case Qt::Key_Up:
    case Qt::Key_Down:
        moveSelection(event.key() == Qt::Key_Up ? -1 : 1);
        return true;
    case Qt::Key_D:
        m_details->actOnMessage(Verb::DropMessage);
        return true;
    case Qt::Key_U:
        m_details->actOnMessage(Verb::DuplicateMessage);
        return true;
    case Qt::Key_L:
        m_details->actOnMessage(Verb::DelayMessage, " 100ms");
        return true;
    case Qt::Key_H:
        m_details->actOnMessage(Verb::HoldMessage);
        return true;
    case Qt::Key_A:
        stepper.deliverAll();
        return true;
    case Qt::Key_R:
        QTimer::singleShot(0, m_requests, &QToolButton::showMenu);
        return true;
    case Qt::Key_S:
        stepper.setShowsSyncs(!stepper.showsSyncs());
        return true;
    default:
        return false;
    }
}

void SteppingView::keyPressEvent(QKeyEvent* event)
{
    if (!handleKey(*event)) {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::panels::stepping
