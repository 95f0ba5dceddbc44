#include "views/panels/editor/scenario_pane.h"

#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/panels/editor/scenario_edit.h"

#include <QLabel>
#include <QListWidget>
#include <QScopedValueRollback>
#include <QScrollBar>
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
    rows->addWidget(m_status);
    m_edit->show();
    setFocusProxy(m_edit);

    // New colours count as a change too.
    connect(m_edit, &QPlainTextEdit::textChanged, this, [this] {
        const auto text = m_edit->toPlainText();
        if (std::exchange(m_plain, text) != text && !m_isFilling) {
            m_shown = text;
            m_document->edit(text);
        }
    });
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated}) {
        connect(m_errors, signal, this, [this](const QListWidgetItem* item) {
            const auto& error =
                m_document->errors().at(static_cast<std::size_t>(m_errors->row(item)));
            m_edit->setTextCursor(m_edit->cursorAt(error.line, error.column));
            m_edit->setFocus();
        });
    }
    connect(m_document, &ScenarioDocument::changed, this, &ScenarioPane::refresh);
    connect(&m_theme, &common::theme::Theme::changed, this, &ScenarioPane::refresh);
    refresh();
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
    m_preview = text;
    m_previewLine = text.isEmpty() ? 0 : line;
    if (m_edit != nullptr) {
        refresh();
    }
}

/// Brings the first change into view.
void ScenarioPane::showText(const QString& text)
{
    if (std::exchange(m_shown, text) == text) {
        return;
    }
    const QScopedValueRollback filling(m_isFilling, true);
    const auto same = std::ranges::mismatch(text, std::as_const(m_plain)).in1 - text.begin();
    const auto line = m_previewLine > 0 ? m_previewLine : text.left(same).count(u'\n') + 1;
    const auto scrolled = m_edit->verticalScrollBar()->value();
    m_edit->setPlainText(text);
    m_edit->verticalScrollBar()->setValue(scrolled);
    m_edit->setTextCursor(m_edit->cursorAt(static_cast<std::size_t>(line), 1));
}

void ScenarioPane::refresh()
{
    const bool previews = !m_preview.isEmpty();
    const auto errors = previews || !m_run.trace() ? std::vector<Error>() : m_document->errors();
    showText(previews ? m_preview : m_document->text());
    if (const bool locked = previews || m_document->state() == ScenarioDocument::State::ReadOnly;
        locked != m_edit->isReadOnly()) {
        m_edit->setReadOnly(locked);
    }
    m_edit->markErrors(errors, m_previewLine);
    m_errors->clear();
    for (const auto& error : errors) {
        const auto sentence = common::run::errorMessage(error, m_run.trace()->about().card.id);
        m_errors->addItem(error.line == 0 ? sentence
                                          : tr("Line %1: %2").arg(error.line).arg(sentence));
    }
    m_errors->setVisible(!errors.empty());
    m_status->setText(statusText());
}

QString ScenarioPane::statusText() const
{
    switch (m_document->state()) {
    case ScenarioDocument::State::ReadOnly:
        return tr("Only a simulation's scenario can be edited.");
    case ScenarioDocument::State::Running:
        return tr("Simulating…");
    case ScenarioDocument::State::Invalid:
        return tr("The last valid run is shown until the errors are fixed.");
    case ScenarioDocument::State::Current:
        break;
    }
    return tr("The run updates as you edit.");
}

} // namespace lightcone::panels::editor
