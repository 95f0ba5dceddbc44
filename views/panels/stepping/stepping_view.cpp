#include "views/panels/stepping/stepping_view.h"

#include "views/common/theme/keys.h"
#include "views/common/theme/text.h"
#include "views/panels/stepping/choice_list_view.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QTextDocument>
#include <QToolButton>

#include <algorithm>

namespace lightcone::panels::stepping {

using common::run::ManualStepper;
using common::theme::FontSize;
using session::StepCommand;

namespace {

std::optional<StepCommand> commandOfKey(int key, bool hasShift)
{
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        return session::stepCommandOfKey('\n', hasShift);
    }
    return key >= Qt::Key_A && key <= Qt::Key_Z
        ? session::stepCommandOfKey(static_cast<char>(key), hasShift)
        : std::nullopt;
}

} // namespace

SteppingView::SteppingView(const common::theme::Theme& theme, common::run::RunView& run,
                           QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_count(new QLabel(this))
    , m_deliverAll(makeStepLink(tr("Deliver everything"),
                                tr("Delivers all messages that are in flight now (A)"), this))
    , m_lastStep(new QLabel(this))
    , m_list(new ChoiceListView(theme, run, this))
{
    using common::theme::Space;
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Next steps"));
    m_count->setObjectName(QStringLiteral("choiceCount"));
    m_count->setProperty("kind", "section");
    m_count->setMinimumWidth(1);
    auto policy = m_deliverAll->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_deliverAll->setSizePolicy(policy);
    m_lastStep->setObjectName(QStringLiteral("lastStep"));
    m_lastStep->setTextFormat(Qt::RichText);
    m_lastStep->setWordWrap(true);
    m_lastStep->setMinimumWidth(1);
    m_lastStep->setAlignment(Qt::AlignTop);

    auto* first = new QHBoxLayout;
    first->addWidget(m_count, 1);
    first->addWidget(m_deliverAll);
    auto* heading = new QVBoxLayout;
    heading->setContentsMargins(Space::small, 0, Space::tight, 0);
    heading->setSpacing(2);
    heading->addLayout(first);
    heading->addWidget(m_lastStep);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::small, Space::small, Space::small, 0);
    rows->setSpacing(Space::tight);
    rows->addLayout(heading);
    rows->addWidget(m_list, 1);

    auto& stepper = run.stepper();
    connect(m_lastStep, &QLabel::linkActivated, this,
            [this, &stepper] { emit ruleRequested(q(stepper.state().moment()->lastStep.rule)); });
    connect(m_deliverAll, &QToolButton::clicked, this,
            [&stepper] { stepper.execute(StepCommand::DeliverAll); });
    connect(&stepper, &ManualStepper::listChanged, this, &SteppingView::refresh);
    connect(&stepper, &ManualStepper::modeChanged, this, &SteppingView::refresh);
    connect(&theme, &common::theme::Theme::changed, this, &SteppingView::refresh);
    stepper.refreshTexts(); // This window may replace a window that used another language.
    refresh();
}

void SteppingView::showLastStep(bool shown)
{
    m_lastStep->setVisible(shown);
}

void SteppingView::resizeEvent(QResizeEvent* /*event*/)
{
    refreshLastStep();
}

void SteppingView::refresh()
{
    const auto& stepper = m_run.stepper();
    const auto& [list, lastStep, choicesMade] = *stepper.state().moment();
    const auto count = choicesMade == 0 ? tr("START") : tr("CHOICE %1").arg(choicesMade);
    m_count->setText(stepper.isAtEnd() ? count : tr("%1, IN THE PAST").arg(count));
    m_count->setToolTip(stepper.isAtEnd() ? QString()
                                          : tr("Another choice than before begins a new branch."));
    // Hide "Deliver all" if one group contains all messages, because that group has its own link.
    m_deliverAll->setVisible(
        !std::ranges::contains(list.groups, list.deliverLines, &session::ChoiceGroup::deliverLines)
        && !list.deliverLines.empty());
    if (const auto* selected = stepper.state().selectedEntry()) {
        setAccessibleDescription(q(selected->label + ", " + selected->route));
    }
    refreshLastStep();
}

void SteppingView::refreshLastStep()
{
    constexpr qsizetype maxTitleLength = 76;
    const auto& step = m_run.stepper().state().moment()->lastStep;
    const auto title = step.title.empty() ? tr("Nothing has happened yet") : q(step.title);
    auto html =
        QStringLiteral("<div style=\"font-weight:600;font-size:%1pt\">%2</div>")
            .arg(QString::number(m_theme.font(render::Typeface::Ui, FontSize::large).pointSizeF()),
                 (title.size() > maxTitleLength ? title.left(maxTitleLength) + u'…' : title)
                     .toHtmlEscaped());
    if (!step.violation.empty()) {
        html += QStringLiteral("<div style=\"font-weight:600;color:%1\">%2</div>")
                    .arg(m_theme.colorOf(render::ColorRole::Bad).name(),
                         q(step.violation).toHtmlEscaped());
    } else if (!step.rule.empty()) {
        const auto rule = m_lastStep->fontMetrics().elidedText(
            tr("Rule: %1").arg(q(step.ruleText)), Qt::ElideRight, m_lastStep->width() - 4);
        html += QStringLiteral(
                    "<div><a href=\"rule\" style=\"text-decoration:none;color:%1\">%2</a></div>")
                    .arg(m_theme.colorOf(render::ColorRole::Calm).name(), rule.toHtmlEscaped());
    }
    m_lastStep->setText(html);
    // A fixed height keeps the list's first row and its buttons in place. In a puzzle, the panel is
    // narrow and tall, so the text gets at least one more line.
    const int line = fontMetrics().lineSpacing();
    const int usual =
        2 * QFontMetrics(m_theme.font(render::Typeface::UiBold, FontSize::large)).lineSpacing()
        + line + 2;
    m_lastStep->setMinimumHeight(0); // heightForWidth() is never below the minimum
    m_lastStep->setFixedHeight(
        m_run.stepper().allowed() == nullptr
            ? usual
            : std::max(usual + line, m_lastStep->heightForWidth(m_lastStep->width())));
    m_lastStep->setToolTip(Qt::convertFromPlainText((title + u'\n' + q(step.ruleText)).trimmed(),
                                                    Qt::WhiteSpaceNormal));
}

bool SteppingView::handleKey(const QKeyEvent& event)
{
    auto& stepper = m_run.stepper();
    const auto& state = stepper.state();
    const int key = common::theme::commandKeyOf(event);
    if (!stepper.isActive()
        || (event.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) != 0) {
        return false;
    }
    const bool hasShift = event.modifiers().testFlag(Qt::ShiftModifier);
    if (key >= Qt::Key_1 && key <= Qt::Key_9) { // Some layouts need Shift for a digit.
        const auto index = state.entryWithNumber(static_cast<std::size_t>(key - Qt::Key_0));
        if (index && stepper.hasCurrentList()) {
            stepper.choose(*index);
        }
    } else if (const auto command = commandOfKey(key, hasShift)) {
        stepper.execute(*command);
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        stepper.chooseSelected();
    } else if (key == Qt::Key_Up || key == Qt::Key_Down) {
        stepper.select(state.neighbour(key == Qt::Key_Up ? -1 : 1, m_list->unfoldsBundle()));
    } else if (key == Qt::Key_R && !hasShift && !state.list().allowed) {
        m_list->showAllRequests();
    } else if (key == Qt::Key_S && !hasShift) {
        stepper.setShowsSyncs(!stepper.showsSyncs());
    } else {
        return false;
    }
    return true;
}

void SteppingView::keyPressEvent(QKeyEvent* event)
{
    if (!handleKey(*event)) {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::panels::stepping
