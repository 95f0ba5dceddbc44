#include "views/panels/editor/scenario_pane.h"

#include "engine/session/editing/time_order.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/panels/editor/scenario_edit.h"

#include <QLabel>
#include <QListWidget>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::panels::editor {

ScenarioPane::ScenarioPane(const common::theme::Theme& theme, common::run::RunView& run,
                           QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_document(new ScenarioDocument(run, this))
{
}

void ScenarioPane::build()
{
    m_edit = new ScenarioEdit(m_theme, m_run, this);
    m_edit->setAccessibleName(tr("Scenario text"));
    m_errors = new QListWidget(this);
    m_errors->setAccessibleName(tr("Errors in the scenario"));
    m_errors->setWordWrap(true);
    m_errors->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_errors->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_errors->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_status = new QLabel(this);
    m_status->setProperty("kind", "muted");
    m_status->setWordWrap(true);
    auto* rows = new QVBoxLayout(this);
    rows->addWidget(m_edit, 2);
    rows->addWidget(m_errors, 1);
    m_move = addButton("moveLine", {});
    rows->addWidget(m_status);
    m_resume = addButton("runText", tr("Run this text"));
    m_discard = addButton("discardText", tr("Discard these edits"));
    m_edit->show();
    setFocusProxy(m_edit);

    // Qt also emits textChanged for new syntax colours, so compare the text itself.
    connect(m_edit, &QPlainTextEdit::textChanged, this, [this] {
        const auto text = m_edit->toPlainText();
        if (std::exchange(m_plain, text) != text && !m_isFilling) {
            m_shown = text;
            m_document->edit(text);
        }
    });
    connect(m_move, &QToolButton::clicked, this, &ScenarioPane::moveLine);
    connect(m_resume, &QToolButton::clicked, m_document, &ScenarioDocument::resume);
    connect(m_discard, &QToolButton::clicked, this, [this] {
        m_edit->setFocus();
        m_isDiscarding = true;
        m_document->discardEdits();
    });
    connect(m_errors, &QListWidget::currentRowChanged, this, &ScenarioPane::refreshButtons);
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(m_errors, signal, this, [this](const QListWidgetItem* item) {
            const auto& error =
                m_document->diagnostics().at(static_cast<std::size_t>(m_errors->row(item)));
            m_edit->setTextCursor(m_edit->cursorAt(error.line, error.column));
            m_edit->setFocus();
        });
    }
    connect(m_document, &ScenarioDocument::changed, this, &ScenarioPane::refresh);
    connect(&m_theme, &common::theme::Theme::changed, this, &ScenarioPane::refresh);
    refresh();
}

QToolButton* ScenarioPane::addButton(const char* name, const QString& text)
{
    auto* button = new QToolButton(this);
    button->setObjectName(name);
    button->setText(text);
    button->setProperty("link", true);
    button->setFocusPolicy(Qt::TabFocus);
    layout()->addWidget(button);
    layout()->setAlignment(button, Qt::AlignLeft);
    return button;
}

void ScenarioPane::showEvent(QShowEvent* /*event*/)
{
    if (m_edit == nullptr) {
        build();
    }
    m_document->setShown(true);
}

void ScenarioPane::hideEvent(QHideEvent* /*event*/)
{
    m_document->setShown(false);
}

void ScenarioPane::showPreview(const QString& text, int line)
{
    m_preview = m_document->hasUnappliedEdits() ? QString() : text;
    m_previewLine = m_preview.isEmpty() ? 0 : line;
    if (m_edit != nullptr) {
        refresh();
    }
}

/// Shows the text, and scrolls to the first line that has changed.
void ScenarioPane::showText(const QString& text)
{
    if (std::exchange(m_shown, text) == text) {
        return;
    }
    const QScopedValueRollback filling(m_isFilling, true);
    const auto same = std::ranges::mismatch(text, std::as_const(m_plain)).in1 - text.begin();
    const auto line = m_previewLine > 0 ? m_previewLine : text.left(same).count(u'\n') + 1;
    const auto scrolled = m_edit->verticalScrollBar()->value();
    if (std::exchange(m_isDiscarding, false)) {
        m_edit->replaceText(text);
    } else {
        m_edit->setPlainText(text);
    }
    m_edit->verticalScrollBar()->setValue(scrolled);
    m_edit->setTextCursor(m_edit->cursorAt(static_cast<std::size_t>(line), 1));
}

void ScenarioPane::refresh()
{
    const bool previews = !m_preview.isEmpty();
    const auto errors =
        previews || !m_run.trace() ? std::vector<Diagnostic>() : m_document->diagnostics();
    showText(previews ? m_preview : m_document->text());
    if (const bool locked = previews || m_document->state() == ScenarioDocument::State::ReadOnly;
        locked != m_edit->isReadOnly()) {
        m_edit->setReadOnly(locked);
    }
    m_edit->markLines(errors, m_previewLine);
    m_errors->clear();
    for (const auto& error : errors) {
        const auto sentence =
            common::run::errorMessage(fail(error.message), m_run.trace()->about().card.id);
        m_errors->addItem(error.line == 0 ? sentence
                                          : tr("Line %1: %2").arg(error.line).arg(sentence));
    }
    m_errors->setVisible(!errors.empty());
    m_status->setText(statusText());
    refreshButtons();
}

void ScenarioPane::refreshButtons()
{
    using State = ScenarioDocument::State;
    const auto state = m_document->state();
    const auto line = lineToMove();
    m_move->setText(tr("Move line %1 into time order").arg(line));
    m_move->setVisible(line != 0);
    m_resume->setVisible(state == State::Suspended);
    m_discard->setVisible(state == State::Suspended || state == State::Invalid);
}

std::size_t ScenarioPane::lineToMove() const
{
    if (m_document->state() != ScenarioDocument::State::Current || !m_preview.isEmpty()) {
        return 0;
    }
    const auto& all = m_document->diagnostics();
    const auto selected = static_cast<std::size_t>(m_errors->currentRow());
    if (selected < all.size() && all[selected].isOutOfOrder) {
        return all[selected].line;
    }
    const auto first = std::ranges::find(all, true, &Diagnostic::isOutOfOrder);
    return first != all.end() ? first->line : 0;
}

void ScenarioPane::moveLine()
{
    const auto written = scenario::parser::parseScenario(m_document->text().toStdString());
    const auto moved =
        written ? session::moveIntoTimeOrder(*written, lineToMove()) : written.error();
    if (moved) {
        m_edit->setFocus();
        m_edit->replaceText(q(moved->text));
        m_edit->setTextCursor(m_edit->cursorAt(moved->line, 1));
    }
}

QString ScenarioPane::statusText() const
{
    const auto withBranchHint = [this](const QString& status) {
        return m_document->keepsOldBranch()
            ? tr("%1 The text will run as a new branch, so the shown run is kept.").arg(status)
            : status;
    };
    switch (m_document->state()) {
    case ScenarioDocument::State::ReadOnly:
        return tr("Only a simulation's scenario can be edited.");
    case ScenarioDocument::State::Running:
        return tr("Simulating…");
    case ScenarioDocument::State::Invalid:
        return withBranchHint(tr("The last valid run is shown until the errors are fixed."));
    case ScenarioDocument::State::Suspended:
        return withBranchHint(tr("This text has not run yet."));
    case ScenarioDocument::State::Current:
        break;
    }
    return tr("The run updates as you edit.");
}

} // namespace lightcone::panels::editor
