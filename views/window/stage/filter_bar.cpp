#include "views/window/stage/filter_bar.h"

#include "engine/analysis/query/query.h"
#include "views/common/run/error_text.h"
#include "views/common/run/queries/example_queries.h"
#include "views/common/run/queries/query_completer.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/style_property.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

namespace lightcone::window {

using common::theme::Space;

FilterBar::FilterBar(const common::theme::Theme& theme, common::run::RunView& run, QWidget* parent)
    : QWidget(parent)
    , m_run(run)
    , m_button(new QToolButton(parent))
    , m_field(new QLineEdit(this))
    , m_cone(new QToolButton(this))
    , m_error(new QLabel(this))
{
    m_button->setObjectName(QStringLiteral("openFilter"));
    m_button->setText(tr("Filter…"));
    m_button->setCheckable(true);
    m_field->setAccessibleName(tr("Event filter"));
    m_field->setClearButtonEnabled(true);
    new common::run::QueryCompleter(*m_field, run, analysis::query::Scope::Events);
    m_cone->setText(tr("Causal cone"));
    m_cone->setToolTip(tr("Highlights the causes and consequences of the selected event (C)"));
    m_cone->setCheckable(true);
    m_error->setProperty("kind", "bad");
    m_error->setTextFormat(Qt::PlainText);
    m_error->setWordWrap(true);
    m_error->hide();
    m_field->setFont(theme.font(render::Typeface::Data, common::theme::FontSize::small));

    auto* row = new QHBoxLayout;
    row->addWidget(m_field, 1);
    row->addWidget(m_cone);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, 6, Space::small, 0);
    rows->addLayout(row);
    rows->addWidget(m_error);
    hide();

    auto& cursor = run.cursor();
    connect(m_button, &QToolButton::toggled, this, &QWidget::setVisible);
    connect(m_button, &QToolButton::clicked, this,
            [this](bool open) { open ? focusField() : dismiss(); });
    connect(m_field, &QLineEdit::returnPressed, this, &FilterBar::applyQuery);
    connect(m_field, &QLineEdit::textChanged, this, [this](const QString& text) {
        // Clearing the field removes the filter at once; a new filter waits for the Return key.
        if (text.isEmpty()) {
            applyQuery();
        }
    });
    connect(m_cone, &QToolButton::clicked, &cursor, &common::theme::Cursor::setShowsCone);
    const auto showCone = [this, &cursor] {
        m_cone->setChecked(cursor.showsCone());
        m_button->setChecked(m_button->isChecked() || cursor.showsCone());
    };
    connect(&cursor, &common::theme::Cursor::changed, this, showCone);
    connect(&run, &common::run::RunView::opened, this, &FilterBar::resetForRun);
    const auto showButton = [this] {
        m_button->setVisible((!m_run.staging() && !m_run.stepper().isActive())
                             || m_button->isChecked());
    };
    connect(&run, &common::run::RunView::stagingChanged, this, showButton);
    connect(m_button, &QToolButton::toggled, this, showButton);
    connect(&run.stepper(), &common::run::ManualStepper::modeChanged, this, showButton);
    showButton();
    showCone();
    resetForRun();
}

/// Applies the filter to a new run. If the filter is invalid there, it stays in the field together
/// with its error.
void FilterBar::resetForRun()
{
    const auto examples = m_run.trace() ? common::run::ExampleQueries(m_run.trace()->about())
                                        : common::run::ExampleQueries();
    m_field->setPlaceholderText(tr("Filter, such as %1").arg(examples.event));
    const auto text = m_field->text();
    applyQuery();
    if (!m_error->isHidden() && !m_query.isEmpty()) {
        setQuery({});
        setQuery(text);
    }
}

void FilterBar::setQuery(const QString& query)
{
    if (!query.isEmpty()) {
        m_button->setChecked(true);
    }
    m_field->setText(query);
    applyQuery();
}

void FilterBar::focusField()
{
    m_button->setChecked(true);
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

void FilterBar::dismiss()
{
    const bool focused = isAncestorOf(window()->focusWidget());
    setQuery({});
    m_run.cursor().setShowsCone(false);
    m_button->setChecked(false);
    if (focused) {
        emit dismissed();
    }
}

void FilterBar::applyQuery()
{
    const auto text = m_field->text().trimmed();
    if (!text.isEmpty() && m_run.trace()) {
        const auto context = analysis::query::QueryContext::forRun(m_run.trace()->about(),
                                                                   analysis::query::Scope::Events);
        if (const auto parsed =
                analysis::query::Query::parse(m_field->text().toStdString(), context);
            !parsed) {
            const auto column = std::max<std::size_t>(parsed.error().column, 1);
            m_field->setCursorPosition(static_cast<int>(column) - 1);
            showError(tr("Filter, column %1: %2")
                          .arg(column)
                          .arg(common::run::errorMessage(parsed.error())));
            return;
        }
    }
    showError({});
    if (std::exchange(m_query, text) != text) {
        emit queryChanged(text);
    }
}

void FilterBar::showError(const QString& sentence)
{
    m_error->setText(sentence);
    m_error->setHidden(sentence.isEmpty());
    pages::lesson::setStyleProperty(*m_field, "wrong", !sentence.isEmpty());
}

void FilterBar::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        dismiss();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::window
