#include "views/pages/programs/seed_search_dialog.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::pages::programs {

SeedSearchDialog::SeedSearchDialog(scenario::parser::Scenario scenario, trace::TracePtr failed,
                                   QWidget* parent)
    : QDialog(parent)
    , m_scenario(std::move(scenario))
    , m_failed(std::move(failed))
    , m_seeds(new QSpinBox(this))
    , m_partitions(new QCheckBox(tr("Add random partitions"), this))
    , m_status(new QLabel(this))
    , m_bar(new QProgressBar(this))
    , m_text(new QPlainTextEdit(this))
{
    setWindowTitle(m_failed ? tr("Shrink this failing run") : tr("Find a run that fails"));
    setMinimumWidth(620);
    auto* about =
        new QLabel(m_failed ? tr("Reruns the program with fewer nodes, requests and faults, for as "
                                 "long as the same check fails.")
                            : tr("Runs the program with one seed after another. The first run that "
                                 "fails a check is shrunk to fewer nodes, requests and faults."),
                   this);
    about->setWordWrap(true);
    about->setProperty("kind", "muted");
    m_status->setObjectName(QStringLiteral("news"));
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    m_bar->setRange(0, 0);
    m_bar->setTextVisible(false);
    m_text->setReadOnly(true);
    m_text->setTabChangesFocus(true);
    m_text->setAccessibleName(tr("Scenario of the shrunk run"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    m_begin = buttons->addButton(tr("Search"), QDialogButtonBox::ActionRole);
    m_stop = buttons->addButton(tr("Stop here"), QDialogButtonBox::ActionRole);
    m_open = buttons->addButton(tr("Open the shrunk run"), QDialogButtonBox::AcceptRole);
    m_choices = makeChoices();
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(common::theme::Space::medium);
    for (auto* part :
         std::initializer_list<QWidget*>{about, m_choices, m_status, m_bar, m_text, buttons}) {
        layout->addWidget(part);
    }
    connect(m_begin, &QPushButton::clicked, this, &SeedSearchDialog::startSearch);
    connect(m_stop, &QPushButton::clicked, this, [this] { m_cancelled = true; });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &SeedSearchDialog::reject);
    showButtons();
    if (m_failed) {
        startSearch();
    }
}

SeedSearchDialog::~SeedSearchDialog()
{
    m_cancelled = true;
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

QWidget* SeedSearchDialog::makeChoices()
{
    m_seeds->setRange(1, 10'000);
    m_seeds->setValue(static_cast<int>(real::programs::SearchOptions().seeds));
    auto* choices = new QWidget(this);
    auto* form = new QFormLayout(choices);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("Seeds to try"), m_seeds);
    form->addRow(QString(), m_partitions);
    choices->setHidden(m_failed != nullptr);
    return choices;
}

void SeedSearchDialog::reject()
{
    m_cancelled = true;
    QDialog::reject();
}

void SeedSearchDialog::startSearch()
{
    if (isWorking()) {
        return;
    }
    auto scenario = m_scenario;
    if (m_partitions->isChecked()) {
        auto& settings = scenario.cluster.settings;
        const auto given = std::ranges::find(settings, "nemesis", &scenario::parser::Setting::key);
        if (given != settings.end()) {
            given->value += ",partition";
        } else {
            settings.push_back({"nemesis", "partition"});
        }
    }
    real::programs::SearchOptions wishes;
    wishes.seeds = static_cast<std::uint32_t>(m_seeds->value());
    wishes.seedTime = std::chrono::hours(24); // no practical limit; the user can stop the search
    m_cancelled = false;
    m_found.reset();
    m_thread = std::thread([this, scenario, wishes] {
        const auto& module = modules::loaded<real::programs::Module>();
        Progress progress;
        progress.cancelled = [this] { return m_cancelled.load(); };
        progress.describe = [this](const std::string& text) {
            QMetaObject::invokeMethod(
                this,
                [this, text] {
                    m_status->setText(common::run::ProtocolTranslations::text("program", text));
                },
                Qt::QueuedConnection);
        };
        const auto plan = module.planPrograms(scenario);
        Result<real::programs::SeedSearchResult> result = plan ? fail({}) : plan.error();
        if (plan && m_failed) {
            const auto shrunk = module.shrinkFailure(*plan->settings, *m_failed, wishes, progress);
            result = shrunk ? Result<real::programs::SeedSearchResult>(
                                  real::programs::SeedSearchResult{0, 0, 0, *shrunk})
                            : shrunk.error();
        } else if (plan) {
            result = module.searchSeeds(*plan->settings, wishes, progress);
        }
        QMetaObject::invokeMethod(
            this, [this, result] { finishSearch(result); }, Qt::QueuedConnection);
    });
    showButtons();
}

QString SeedSearchDialog::summaryOf(const real::programs::ShrinkResult& shrunk, bool wasRepeated)
{
    const auto translated = [](const std::string& text) {
        return common::run::ProtocolTranslations::text("program", text);
    };
    if (wasRepeated && shrunk.repeats > 0) {
        return tr("Shrunk from %1 to %2. Failed reruns at the time of the search: %3 of %4.")
            .arg(translated(shrunk.before.text()), translated(shrunk.after.text()))
            .arg(shrunk.failed)
            .arg(shrunk.repeats);
    }
    return tr("Shrunk from %1 to %2. %3")
        .arg(translated(shrunk.before.text()), translated(shrunk.after.text()),
             translated(shrunk.failureRateText()));
}

void SeedSearchDialog::finishSearch(const Result<real::programs::SeedSearchResult>& result)
{
    m_thread.join();
    QStringList news;
    if (!result) {
        news << common::run::errorMessage(result.error(), "program");
    } else if (result->found) {
        m_found = result->found;
        if (result->tried > 0) {
            news << tr("Failing seeds: %1 of %2. The first was seed %3.")
                        .arg(result->failed)
                        .arg(result->tried)
                        .arg(result->seed);
        }
        news << common::run::ProtocolTranslations::text("program", m_found->text)
             << summaryOf(*m_found);
        if (!m_found->smallest) {
            news << tr("Shrinking was cut short, so a smaller run may exist.");
        }
        m_text->setPlainText(q(m_found->scenario));
    } else {
        news << tr("No check failed with %n seeds. Another seed may still fail.", nullptr,
                   static_cast<int>(result->tried));
    }
    m_status->setText(news.join(QLatin1Char('\n')));
    showButtons();
}

void SeedSearchDialog::showButtons()
{
    m_choices->setEnabled(!isWorking());
    m_bar->setVisible(isWorking());
    m_stop->setVisible(isWorking());
    m_begin->setVisible(!isWorking() && !m_failed);
    m_text->setVisible(m_found.has_value());
    m_open->setVisible(m_found.has_value());
    auto* usual = isWorking() ? m_stop : m_found ? m_open : m_begin;
    usual->setDefault(true);
    usual->setFocus();
    adjustSize();
}

} // namespace lightcone::pages::programs
