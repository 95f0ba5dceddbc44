#include "views/pages/experiment/experiment_page.h"

#include "engine/core/output_file.h"
#include "views/common/run/error_text.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/picture_file.h"
#include "views/pages/experiment/design_form.h"
#include "views/pages/experiment/results_chart.h"
#include "views/pages/experiment/run_overview.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QHeaderView>
#include <QKeyEvent>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTabBar>
#include <QToolButton>
#include <QTreeWidget>

namespace lightcone::pages::experiment {

using common::theme::Space;

namespace {

constexpr int tableTab = 2;
constexpr int adoptWidth = 180; ///< the text width of a button that spans two columns

QVBoxLayout* rowsOfNewFrame(const char* kind)
{
    auto* frame = new QFrame;
    frame->setProperty("kind", kind);
    auto* rows = new QVBoxLayout(frame);
    rows->setContentsMargins(Space::wide, Space::small, Space::wide, Space::small);
    rows->setSpacing(Space::tight);
    return rows;
}

void showIfAny(QLabel& label, const QString& text)
{
    label.setText(text);
    label.setHidden(text.isEmpty());
}

} // namespace

ExperimentPage::ExperimentPage(ExperimentContext context,
                               const search::experiment::ExperimentDesign& design,
                               const ResultsPtr& known)
    : m_context(std::move(context))
    , m_runner(m_context.engine)
    , m_form(new DesignForm(m_context, design, m_context.engine.clusterOf(design).value()))
    , m_chart(new ResultsChart(m_context))
    , m_runOverview(new RunOverview(m_context))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_StyledBackground);
    setObjectName(QStringLiteral("experiment"));
    setFocusPolicy(Qt::StrongFocus);
    auto* both = new QHBoxLayout(this);
    both->setContentsMargins(0, 0, 0, 0);
    both->setSpacing(0);
    both->addWidget(makeColumn());
    auto* stage = new QVBoxLayout;
    stage->setContentsMargins(Space::medium, Space::medium, Space::medium, Space::medium);
    stage->setSpacing(Space::medium);
    stage->addWidget(makeResults(), 3);
    stage->addWidget(makeRunCard(), 2);
    both->addLayout(stage, 1);
    connect(m_form, &DesignForm::changed, this, [this] { start(); });
    connect(&m_runner, &ExperimentRunner::resultsUpdated, this, [this](const ResultsPtr& grown) {
        m_results = grown;
        m_isRunning = !grown->outcome.hasVerdict;
        refresh();
        emit resultsChanged(grown);
    });
    connect(&m_runner, &ExperimentRunner::failed, this, [this](const QString& why) {
        if (const auto error = fail(why.toStdString()); !m_form->showError(error)) {
            m_problem = m_form->errorMessage(error);
        }
        m_isRunning = false;
        refresh();
    });
    if (known && known->outcome.hasVerdict) {
        m_results = known;
        showTitle();
        refresh();
    } else {
        start(known ? known->samples : search::experiment::Samples());
    }
}

/// Deletes the child widgets early, because they use the context. The form is disconnected first,
/// because a field that loses the focus would otherwise start the runner.
ExperimentPage::~ExperimentPage()
{
    m_form->disconnect(this);
    if (auto* focused = focusWidget()) {
        focused->clearFocus();
    }
    qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
}

QWidget* ExperimentPage::makeColumn()
{
    auto* page = new QWidget;
    auto* texts = new QVBoxLayout(page);
    texts->setContentsMargins(0, 0, Space::small, 0);
    texts->setSpacing(Space::small);
    m_method->setObjectName(QStringLiteral("method"));
    m_details = new QToolButton;
    m_details->setObjectName(QStringLiteral("details"));
    m_details->setProperty("link", true);
    m_details->setFocusPolicy(Qt::TabFocus);
    connect(m_details, &QToolButton::clicked, this, [this] {
        m_showsDetails = !m_showsDetails;
        showSummary();
    });
    for (auto* part : std::initializer_list<QWidget*>{m_cluster, m_title, m_summary, m_form,
                                                      rowsOfNewFrame("rule")->parentWidget(),
                                                      m_remarks, m_checks, m_details, m_method}) {
        texts->addWidget(part);
    }
    texts->addStretch(1);
    auto* scroll = new QScrollArea;
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(page);
    page->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);
    auto* rows = rowsOfNewFrame("column");
    rows->setContentsMargins(Space::section, Space::wide, Space::medium, Space::wide);
    rows->addWidget(scroll, 1);
    rows->addLayout(makeButtons());
    rows->parentWidget()->setFixedWidth(330);
    return rows->parentWidget();
}

QLayout* ExperimentPage::makeButtons()
{
    auto* grid = new QGridLayout;
    grid->setContentsMargins(0, Space::small, Space::small, 0);
    grid->setSpacing(Space::small);
    const auto add = [&](const char* name, const QString& text, int columns,
                         const std::function<void()>& command) {
        auto* button = new QPushButton(text);
        button->setObjectName(name);
        button->setProperty("control", true);
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        grid->addWidget(button, grid->count() / 3, grid->count() % 3, 1, columns);
        connect(button, &QPushButton::clicked, this, command);
        return button;
    };
    m_more = add("more", {}, 1, [this] { stopOrAddRuns(); });
    m_save = add("save", tr("Save…"), 1, [this] { emit saveRequested(false); });
    m_save->setShortcut(QKeySequence::Save);
    m_export = add("export", tr("Export…"), 1, [this] { emit saveRequested(true); });
    add("close", tr("Close"), 1, [this] { close(); });
    m_adopt = add("adopt", {}, 2, [this] {
        if (const auto run = bestRun()) {
            const auto& made = m_results->experiment;
            emit runRequested(
                q(m_context.engine.faultFreeScenarioOf(made, *run)),
                q(m_context.engine.caseText(made, made.caseOf(*run), m_context.language)), true);
        }
    });
    m_adopt->setProperty("primary", true);
    return grid;
}

QWidget* ExperimentPage::makeResults()
{
    m_alarm->setObjectName(QStringLiteral("alarm"));
    m_result->setObjectName(QStringLiteral("result"));
    m_result->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_remarks->setObjectName(QStringLiteral("remarks"));
    m_progress = new QProgressBar;
    m_progress->setTextVisible(false);
    m_tabs = new QTabBar;
    m_tabs->setProperty("stage", true);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setMinimumWidth(220); // leaves room for the selected title, which is bold
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    for (const auto& title : {tr("Curve"), tr("Distribution"), tr("Table")}) {
        m_tabs->addTab(title);
    }
    m_key->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_table = new QTreeWidget;
    m_table->setAccessibleName(tr("Table"));
    m_table->setRootIsDecorated(false);
    m_table->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    auto* head = new QHBoxLayout;
    head->addWidget(m_tabs);
    head->addWidget(m_key, 1);
    auto* rows = rowsOfNewFrame("sheet");
    rows->addSpacing(Space::tight);
    rows->addWidget(m_alarm);
    rows->addWidget(m_result);
    rows->addWidget(m_progress);
    rows->addLayout(head);
    rows->addWidget(m_chart, 1);
    rows->addWidget(m_table, 1);
    m_chart->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    connect(m_tabs, &QTabBar::currentChanged, this, &ExperimentPage::refresh);
    connect(m_chart, &ResultsChart::runPicked, this, [this](std::size_t run) { selectRun(run); });
    connect(m_chart, &ResultsChart::openRequested, this, &ExperimentPage::openSelected);
    connect(m_table, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem* item) {
        if (item != nullptr && item->data(0, Qt::UserRole).isValid()) {
            selectRun(item->data(0, Qt::UserRole).toULongLong());
        }
    });
    return rows->parentWidget();
}

QWidget* ExperimentPage::makeRunCard()
{
    m_runTitle->setObjectName(QStringLiteral("run"));
    m_open = new QPushButton(tr("Open this run"));
    m_open->setObjectName(QStringLiteral("open"));
    auto* story = plainLabel("muted");
    story->setObjectName(QStringLiteral("story"));
    story->setAlignment(Qt::AlignTop);
    story->setFixedHeight(2 * story->fontMetrics().lineSpacing() + Space::tight);
    auto* head = new QHBoxLayout;
    head->addWidget(m_runTitle, 1);
    head->addWidget(m_open);
    auto* rows = rowsOfNewFrame("sheet");
    rows->addLayout(head);
    rows->addWidget(story);
    rows->addWidget(m_runOverview, 1);
    connect(m_open, &QPushButton::clicked, this, &ExperimentPage::openSelected);
    connect(m_runOverview, &RunOverview::summaryReady, story, [story](const QString& text) {
        story->setText(
            story->fontMetrics().elidedText(text, Qt::ElideRight, story->width() * 9 / 5));
    });
    return rows->parentWidget();
}

void ExperimentPage::start(search::experiment::Samples known)
{
    if (known.empty()) {
        m_results.reset();
        m_picked.reset();
    }
    m_problem.clear();
    m_isRunning = true;
    m_runner.start(m_form->design(), std::move(known));
    showTitle();
    refresh();
}

void ExperimentPage::showTitle()
{
    const auto design = m_form->design();
    m_title->setText(design && !design->title.empty() ? q(m_context.language(design->title))
                         : design && hasFork(*design) ? tr("Rerun without this fault")
                                                      : tr("What if…"));
    showIfAny(*m_summary, design ? q(m_context.language(design->summary)) : QString());
}

void ExperimentPage::stopOrAddRuns()
{
    if (m_isRunning) {
        m_runner.stop();
        return;
    }
    if (const auto& made = m_results->experiment;
        m_results->outcome.done == m_results->outcome.requested) {
        m_form->setSeeds(
            std::min(2 * made.design.seeds, search::experiment::maxRuns / made.cases.size()));
    }
    start(m_results->samples);
}

search::experiment::ChartKind ExperimentPage::chartKind() const
{
    return m_tabs->currentIndex() == 1 ? search::experiment::ChartKind::Distribution
                                       : search::experiment::ChartKind::Curve;
}

void ExperimentPage::refresh()
{
    const bool isTable = m_tabs->currentIndex() == tableTab;
    m_chart->setResults(m_results, chartKind());
    m_chart->setHidden(isTable);
    m_table->setVisible(isTable);
    m_key->setText(isTable ? tr("Click a row to select its worst run")
                           : q(m_chart->chartData().legend));
    m_progress->setVisible(m_isRunning);
    m_progress->setMaximum(m_results ? static_cast<int>(m_results->outcome.requested) : 1);
    m_progress->setValue(m_results ? static_cast<int>(m_results->outcome.done) : 0);
    m_more->setText(m_isRunning ? tr("Stop")
                        : m_results && m_results->outcome.done < m_results->outcome.requested
                        ? tr("Continue")
                        : tr("More seeds"));
    m_more->setEnabled(m_isRunning || m_results);
    m_save->setEnabled(m_results != nullptr);
    m_export->setEnabled(m_results && !m_isRunning);
    showSummary();
    selectRun(m_picked);
}

void ExperimentPage::showSummary()
{
    const auto reported = m_results ? m_context.engine.summaryTextOf(*m_results, m_context.language)
                                    : search::experiment::SummaryText();
    const bool isBroken = m_results && m_results->outcome.failedRuns > 0;
    QStringList remarks;
    std::ranges::transform(reported.remarks, std::back_inserter(remarks), q);
    if (m_results) {
        remarks << q(reported.clients);
        m_cluster->setText(q(reported.cluster));
        // The remarks quote the error of each case that cannot run. Their translator lacks the
        // error templates, so those errors are translated here.
        const auto& experiment = m_results->experiment;
        for (const auto& each : experiment.cases) {
            if (!each.plan && !each.whyNot.message.empty()) {
                const auto why = m_context.language(each.whyNot.message);
                remarks.replaceInStrings(
                    q(why),
                    common::run::errorMessage(fail(why), experiment.cluster->about.card.id));
            }
        }
    }
    showIfAny(*m_alarm, isBroken && m_problem.isEmpty() ? q(reported.checks) : m_problem);
    showIfAny(*m_result,
              !m_isRunning ? q(reported.result)
                  : !m_results
                  ? tr("Starting…")
                  : tr("%1 of %2 runs…")
                        .arg(common::run::EventFormatter::countText(m_results->outcome.done),
                             common::run::EventFormatter::countText(m_results->outcome.requested)));
    showIfAny(*m_remarks, remarks.join(u'\n'));
    showIfAny(*m_checks, isBroken ? QString() : q(reported.checks));
    m_details->setVisible(m_results != nullptr);
    m_details->setText((m_showsDetails ? QStringLiteral("▾ ") : QStringLiteral("▸ "))
                       + q(m_context.language("Statistics and assumptions")));
    showIfAny(*m_method,
              m_showsDetails ? q(reported.method + "\n" + reported.assumptions).trimmed()
                             : QString());
    showTable(reported);
}

void ExperimentPage::showTable(const search::experiment::SummaryText& reported)
{
    const QSignalBlocker quiet(m_table);
    m_table->clear();
    for (std::size_t row = 0; row < reported.table.size(); ++row) {
        QStringList cells;
        std::ranges::transform(reported.table[row], std::back_inserter(cells), q);
        if (row == 0) {
            m_table->setColumnCount(static_cast<int>(cells.size()));
            m_table->setHeaderLabels(cells);
            continue;
        }
        auto* item = new QTreeWidgetItem(m_table, cells);
        if (const auto& own = m_results->outcome.cases[row - 1]; !own.ranked.empty()) {
            item->setData(0, Qt::UserRole, qulonglong{own.worst});
        }
    }
}

std::optional<std::size_t> ExperimentPage::selectedRun() const
{
    return m_picked || !m_results ? m_picked
        : m_isRunning             ? m_results->outcome.firstFailedRun
                                  : m_results->outcome.worst;
}

/// Returns a run of the case that the user has picked, or else of the suggested case.
std::optional<std::size_t> ExperimentPage::bestRun() const
{
    const auto isOfLines = [](const search::experiment::Variable& each) {
        return each.scope == search::experiment::Variable::Scope::Lines;
    };
    if (!m_results || std::ranges::all_of(m_results->experiment.variables, isOfLines)) {
        return std::nullopt;
    }
    return m_picked ? m_picked : m_results->outcome.suggested;
}

void ExperimentPage::selectRun(std::optional<std::size_t> run)
{
    m_picked = run;
    const auto shown = selectedRun();
    const auto& engine = m_context.engine;
    const auto title = shown ? q(engine.runText(*m_results, *shown, m_context.language))
                             : tr("Click a dot to see its run.");
    m_runTitle->setText(
        shown && shown == m_results->outcome.worst ? tr("The worst run. %1").arg(title) : title);
    m_open->setEnabled(shown.has_value());
    m_chart->setSelected(shown);
    m_runOverview->setScenario(shown ? engine.scenarioOf(m_results->experiment, *shown)
                                     : std::string());
    const auto liked = bestRun();
    m_adopt->setVisible(liked.has_value());
    if (liked) {
        const auto text =
            tr("Continue with %1")
                .arg(q(engine.caseText(m_results->experiment, m_results->experiment.caseOf(*liked),
                                       m_context.language)));
        m_adopt->setText(
            escapeMnemonics(m_adopt->fontMetrics().elidedText(text, Qt::ElideRight, adoptWidth)));
        m_adopt->setToolTip(plainTooltip(text));
    }
}

void ExperimentPage::openSelected()
{
    if (const auto run = selectedRun()) {
        emit runRequested(q(m_context.engine.scenarioOf(m_results->experiment, *run)),
                          q(m_context.engine.runText(*m_results, *run, m_context.language)), false);
    }
}

bool ExperimentPage::isUpToDate() const
{
    return !m_isRunning && m_runOverview->isUpToDate();
}

Result<void> ExperimentPage::write(const QString& path) const
{
    const auto format = QFileInfo(path).suffix().toLower().toStdString();
    if (format == "png" || format == "pdf") {
        auto* context = m_chart->parentWidget();
        return common::theme::writePicture(
            path, context->size(), [context](QPainter& painter) { context->render(&painter); });
    }
    if (!m_results || !std::ranges::contains(search::experiment::fileFormats, format)) {
        return fail(
            tr("The file name must end in .html, .svg, .png, .pdf, .csv, .json or .scenario.")
                .toStdString());
    }
    QFile tokens(QStringLiteral(":/theme/tokens.json"));
    const auto colours = render::Palette::read(
        tokens.open(QIODevice::ReadOnly) ? tokens.readAll().toStdString() : "",
        render::ColorScheme::Light);
    return colours ? writeFile(path.toStdString(),
                               m_context.engine.exportResults(
                                   *m_results, format, {*colours, chartKind(), m_context.language}))
                   : colours.error();
}

void ExperimentPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape) {
        close();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace lightcone::pages::experiment
