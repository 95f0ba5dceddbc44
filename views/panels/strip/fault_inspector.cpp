#include "views/panels/strip/fault_inspector.h"

#include "views/panels/strip/fault_fields.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QStyle>

namespace lightcone::panels::strip {

FaultInspector::FaultInspector(const common::theme::Theme& theme, common::run::RunView& run,
                               FaultEditor& editor, const render::StripBar& bar,
                               const std::vector<NodeId>& members, QWidget& window)
    : Popover(theme, window)
    , m_run(run)
    , m_editor(editor)
    , m_bar(bar)
    , m_model(run.trace()->about(), members, valuesOf(bar))
    , m_fields(new FaultFields(m_model, run.trace()->about().card.id, this))
    , m_note(new QLabel(this))
{
    using common::theme::Space;
    setAccessibleName(isNew() ? tr("New fault") : tr("Fault inspector"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::wide, Space::medium, Space::medium, Space::medium);
    column->setSpacing(Space::small);
    column->setSizeConstraint(QLayout::SetNoConstraint);
    column->addWidget(m_fields);
    column->addWidget(m_note);
    m_note->setObjectName(QStringLiteral("faultNote"));
    m_note->setProperty("kind", "small");
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setMinimumWidth(1);

    const auto reason = readOnlyReason();
    showNote(reason, false);
    if (reason.isEmpty()) {
        addButtons();
        setFocusProxy(m_fields);
    } else {
        m_fields->makeReadOnly();
        setFocusPolicy(Qt::StrongFocus);
    }

    m_errorDelay.setSingleShot(true);
    m_errorDelay.setInterval(800);
    connect(&m_errorDelay, &QTimer::timeout, this, [this] { m_fields->showError(fieldError()); });
    connect(m_fields, &FaultFields::edited, this, [this] {
        m_apply->setVisible(isNew() || isModified());
        m_fields->showError(std::nullopt);
        m_errorDelay.start();
        preview();
    });
    connect(this, &Popover::pressedOutside, this, &FaultInspector::applyAndClose);
    connect(&editor, &FaultEditor::changed, this, &FaultInspector::followEditor);
    connect(&run, &common::run::RunView::branchChanged, this, &FaultInspector::finish);
}

FaultInspector::~FaultInspector()
{
    delete m_fields; // refers to m_model
}

QString FaultInspector::readOnlyReason() const
{
    if (!m_bar.fault && m_bar.line != 0) {
        return tr("Planned in line %1 of the scenario. You can edit this fault here once the run "
                  "has reached it.")
            .arg(m_bar.line);
    }
    return !m_bar.isInjected ? tr("This fault was observed, not injected, so it cannot be edited.")
        : !m_editor.canEdit()
        ? tr("This run cannot be simulated again, so its faults cannot be edited.")
        : QString();
}

void FaultInspector::addButtons()
{
    auto* remove = new QPushButton(isNew() ? tr("Cancel") : tr("Delete"), this);
    remove->setObjectName(isNew() ? QStringLiteral("faultCancel") : QStringLiteral("faultDelete"));
    remove->setProperty("link", true);
    remove->setProperty("tone", isNew() ? "" : "bad");
    connect(remove, &QPushButton::clicked, this,
            isNew() ? &FaultInspector::discardAndClose : &FaultInspector::deleteFault);
    m_apply = new QPushButton(isNew() ? tr("Add") : tr("Apply"), this);
    m_apply->setObjectName(QStringLiteral("faultApply"));
    m_apply->setProperty("primary", true);
    auto policy = m_apply->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // so that the fields do not move while the user types
    m_apply->setSizePolicy(policy);
    m_apply->setVisible(isNew());
    connect(m_apply, &QPushButton::clicked, this, &FaultInspector::apply);
    auto* row = new QHBoxLayout;
    row->addWidget(remove);
    row->addStretch();
    row->addWidget(m_apply);
    static_cast<QBoxLayout*>(layout())->addLayout(row);
}

bool FaultInspector::isModified() const
{
    return m_fields->form() != m_model.originalForm();
}

std::optional<session::FaultFieldError> FaultInspector::fieldError() const
{
    const auto result = m_model.read(m_fields->form(), m_run.now());
    const auto* error = std::get_if<session::FaultFieldError>(&result);
    return error != nullptr ? std::optional(*error) : std::nullopt;
}

void FaultInspector::previewNewFault()
{
    if (isNew()) {
        preview();
    }
}

bool FaultInspector::beginEdit()
{
    if (!m_ownsEdit && !m_isClosed) {
        if (m_editor.state() == FaultEditor::State::Committed) {
            // Otherwise begin() would end the previous edit, which would look like the end of this
            // one.
            m_editor.cancel();
        }
        m_ownsEdit = true;
        if (!m_editor.begin(m_bar)) {
            finish();
        }
    }
    return m_ownsEdit && m_editor.isEditing();
}

/// Returns false if the form has an error, or if the run cannot be edited now.
bool FaultInspector::preview()
{
    const auto result = m_model.read(m_fields->form(), m_run.now());
    const auto* values = std::get_if<session::FaultValues>(&result);
    if (values == nullptr || !beginEdit()) {
        return false;
    }
    m_editor.update(
        {.from = values->from,
         .to = values->to,
         .act = isNew() || values->act != m_bar.act ? std::optional(values->act) : std::nullopt,
         .closesConnections = values->closesConnections,
         .repetition = values->repetition});
    return true;
}

void FaultInspector::apply()
{
    if (m_apply == nullptr || !(isNew() || isModified())) {
        discardAndClose();
    } else if (const auto error = fieldError()) {
        m_fields->showError(error);
        m_fields->fieldOf(error->field).setFocus();
    } else if (preview()) {
        m_editor.commit(FaultEditor::OnError::KeepEditing);
    }
}

void FaultInspector::deleteFault()
{
    if (beginEdit()) {
        m_editor.update({.from = m_bar.from, .isDeleted = true});
        finish();
        m_editor.commit();
    }
}

void FaultInspector::applyAndClose()
{
    if (m_ownsEdit && m_editor.state() == FaultEditor::State::Committing) {
        m_editor.commit(); // so that an error is reported without the inspector
        finish();
    } else if (isModified() && preview()) {
        finish();
        m_editor.commit();
    } else {
        discardAndClose();
    }
}

void FaultInspector::discardAndClose()
{
    const bool ownedEdit = m_ownsEdit;
    finish();
    if (ownedEdit) {
        m_editor.cancel();
    }
}

void FaultInspector::followEditor()
{
    if (m_ownsEdit != m_editor.isActive()) { // the edit has ended, or another edit has begun
        return finish();
    }
    if (!m_ownsEdit) {
        return;
    }
    const auto& result = m_editor.result();
    const bool isCommitting = !m_editor.isEditing();
    if (const auto percent = m_editor.progressPercent(); percent && isCommitting) {
        showNote(tr("Simulating, %1 %. Esc cancels.").arg(*percent), false);
    } else if (result && result->draft == m_editor.draft()) {
        showNote(m_editor.errorText(), true);
    }
}

void FaultInspector::showNote(const QString& text, bool isError)
{
    m_note->setText(text);
    m_note->setVisible(!text.isEmpty());
    m_note->setProperty("tone", isError ? "bad" : "");
    style()->unpolish(m_note);
    style()->polish(m_note);
    setAccessibleDescription(text);
}

void FaultInspector::finish()
{
    if (std::exchange(m_isClosed, true)) {
        return;
    }
    m_ownsEdit = false;
    m_errorDelay.stop();
    disconnect(&m_editor, nullptr, this, nullptr);
    emit closed(isAncestorOf(window()->focusWidget()));
    hide();
    deleteLater();
}

bool FaultInspector::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->key() == Qt::Key_Escape || key->key() == Qt::Key_Space
            || (m_ownsEdit && key->matches(QKeySequence::Undo))) {
            event->accept();
            return true;
        }
    }
    return Popover::event(event);
}

void FaultInspector::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape || event->matches(QKeySequence::Undo)) {
        discardAndClose();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        auto* button = qobject_cast<QPushButton*>(focusWidget());
        button != nullptr ? button->click() : apply();
    }
}

} // namespace lightcone::panels::strip
