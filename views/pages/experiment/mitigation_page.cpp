#include "views/pages/experiment/mitigation_page.h"

#include "engine/explain/incidents/incident_text.h"
#include "views/common/run/error_text.h"
#include "views/pages/experiment/memory_watch.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>

namespace lightcone::pages::experiment {

using common::theme::Space;

namespace {

void addFigureCells(QGridLayout& grid, int row, const std::vector<std::string>& cells,
                    const char* kind)
{
    for (int column = 1; const auto& cell : cells) {
        auto* label = plainLabel(kind, q(cell));
        label->setAlignment(Qt::AlignCenter);
        grid.setColumnStretch(column, 1);
        grid.addWidget(label, row, column++);
    }
}

void addSeparator(QGridLayout& grid)
{
    auto* line = new QFrame;
    line->setProperty("kind", "rule");
    line->setFixedHeight(1);
    grid.addWidget(line, grid.rowCount(), 0, 1, -1);
}

} // namespace

MitigationPage::MitigationPage(ExperimentContext context, std::shared_ptr<MitigationSearch> study)
    : m_context(std::move(context))
    , m_search(std::move(study))
    , m_progress(new QProgressBar)
    , m_scroll(new QScrollArea)
    , m_worker([this](const MitigationSearch& order) { return runSearch(order); })
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_StyledBackground);
    setObjectName(QStringLiteral("experiment"));
    setFocusPolicy(Qt::StrongFocus);
    m_answer->setObjectName(QStringLiteral("result"));
    m_answer->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_progress->setTextVisible(false);
    auto policy = m_progress->sizePolicy();
    // Otherwise the buttons would move under the mouse when the progress bar is hidden.
    policy.setRetainSizeWhenHidden(true);
    m_progress->setSizePolicy(policy);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->viewport()->setAutoFillBackground(false);
    auto* back = new QPushButton(tr("Close"));
    back->setObjectName(QStringLiteral("close"));
    connect(back, &QPushButton::clicked, this, &QWidget::close);
    auto* head = new QHBoxLayout;
    head->addWidget(plainLabel("lessonTitle", tr("What would have helped?")), 1);
    head->addWidget(back);
    const auto& about = m_search->branch.trace->about();
    const auto incident =
        explain::incidents::textOf(m_search->incident, about, m_context.language.protocol);
    auto* boardContext = new QFrame;
    boardContext->setProperty("kind", "sheet");
    auto* rows = new QVBoxLayout(boardContext);
    rows->setContentsMargins(Space::section, Space::wide, Space::section, Space::wide);
    rows->setSpacing(Space::medium);
    rows->addLayout(head);
    rows->addWidget(
        plainLabel("muted", q(m_context.language(about.card.title) + " · " + incident.headline)));
    rows->addWidget(m_answer);
    rows->addWidget(m_progress);
    rows->addWidget(m_scroll, 1);
    (new QVBoxLayout(this))->addWidget(boardContext);
    if (m_search->found && m_search->found->isDone) {
        showMitigations(*m_search->found);
    } else {
        m_worker.submit(*m_search);
    }
}

bool MitigationPage::isUpToDate() const
{
    return !m_progress->isVisibleTo(this);
}

/// Searches for mitigations. Runs on the worker thread.
bool MitigationPage::runSearch(const MitigationSearch& study)
{
    const auto publish = [this](const Result<search::experiment::MitigationResults>& found) {
        QMetaObject::invokeMethod(this, [this, found] { showMitigations(found); });
    };
    MemoryWatch memory;
    Progress progress;
    progress.cancelled = [&] { return m_worker.isSuperseded() || memory.checkExhausted(); };
    progress.report = [this](double share) {
        QMetaObject::invokeMethod(this,
                                  [this, share] { m_progress->setValue(qRound(100 * share)); });
    };
    auto found = m_context.engine.findMitigations(session::RunPrefix::from(study.branch),
                                                  study.incident, progress, publish);
    if (memory.isExhausted()) {
        found = fail(MemoryWatch::errorText);
    }
    publish(found);
    return false;
}

void MitigationPage::showMitigations(const Result<search::experiment::MitigationResults>& found)
{
    if (!found || found->isDone) {
        m_progress->hide();
    }
    if (m_scroll->isAncestorOf(focusWidget())) {
        setFocus(); // Otherwise the focus would move to the button that closes the page.
    }
    delete m_scroll->takeWidget();
    if (!found) {
        m_answer->setText(
            common::run::errorMessage(fail(m_context.language(found.error().message))));
        return;
    }
    m_search->found = *found;
    const auto text = m_context.engine.mitigationsText(*found, m_context.language);
    m_answer->setText(q(text.conclusion));
    auto* table = new QWidget;
    auto* rows = new QVBoxLayout(table);
    rows->setContentsMargins(0, 0, 0, 0);
    auto* grid = new QGridLayout;
    rows->addLayout(grid);
    grid->setSpacing(Space::small);
    grid->setColumnStretch(0, 8);
    const auto addHeading = [&](const std::string& heading, int column, int span) {
        auto* label = plainLabel("costs", q(heading));
        label->setAlignment(Qt::AlignCenter);
        grid->addWidget(label, 0, column, 1, span);
    };
    const int costs = static_cast<int>(search::experiment::costMeasures.size());
    const int harms = static_cast<int>(text.columns.size()) - costs;
    if (harms > 0) {
        addHeading(text.impactHeading, 1, harms);
    }
    addHeading(text.costHeading, 1 + harms, costs);
    addFigureCells(*grid, 1, text.columns, "small");
    for (std::size_t i = 0; i < text.rows.size(); ++i) {
        addSeparator(*grid);
        addRow(*grid, text.rows[i], i == 0 ? nullptr : &m_search->found->ranked[i - 1]);
    }
    addSeparator(*grid);
    for (const auto& remark : text.remarks) {
        rows->addWidget(plainLabel("small", q(remark)));
    }
    rows->addStretch(1);
    m_scroll->setWidget(table);
    table->setAutoFillBackground(false);
}

/// `mitigation` is nullptr for the baseline.
void MitigationPage::addRow(QGridLayout& grid, const search::experiment::MitigationsText::Row& text,
                            const search::experiment::Mitigation* mitigation)
{
    const int row = grid.rowCount();
    const bool isSure = mitigation == nullptr || mitigation->isConfirmed;
    auto* labels = new QVBoxLayout;
    labels->setSpacing(2);
    labels->addWidget(plainLabel(isSure ? "episodeTitle" : "muted", q(text.label)));
    const auto addLine = [&](const char* kind, const std::string& line) {
        if (!line.empty()) {
            labels->addWidget(plainLabel(kind, q(line)));
        }
    };
    addLine("small", text.meaning);
    for (const auto& warning : text.warnings) {
        addLine("bad", warning);
    }
    addLine("small", text.evidence);
    grid.addLayout(labels, row, 0);
    addFigureCells(grid, row, text.cells, isSure ? "" : "muted");
    if (mitigation != nullptr) {
        auto* open = new QPushButton(tr("Open this run"));
        open->setObjectName(QStringLiteral("open"));
        open->setAccessibleDescription(q(text.label));
        open->setProperty("primary", mitigation == m_search->found->winner());
        connect(open, &QPushButton::clicked, this,
                [this, scenario = q(mitigation->scenario), name = q(text.label)] {
                    emit runRequested(scenario, name);
                });
        grid.addWidget(open, row, static_cast<int>(text.cells.size()) + 1);
    }
}

void MitigationPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        close();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::pages::experiment
