#include "views/dialogs/general/program_dialogs.h"

#include "engine/describe/words.h"
#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/dialog_size.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

#include <limits>
#include <map>
#include <utility>

namespace lightcone::dialogs::general {

namespace {

QLabel* paragraphOf(const QString& text, QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setText(text);
    return label;
}

QPlainTextEdit* programView(QWidget* parent)
{
    auto* view = new QPlainTextEdit(parent);
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->setAccessibleName(ConsentDialog::tr("What will be started"));
    return view;
}

/// Returns the command of the sample program for the challenge's workload, or an empty string if
/// there is no such sample.
QString sampleFor(const real::programs::Challenge& challenge)
{
    const std::map<char, const char*> samples{
        {'1', "python3 echo.py"},    {'2', "python3 ids.py"},  {'3', "python3 broadcast_once.py"},
        {'4', "python3 counter.py"}, {'5', "python3 logs.py"}, {'6', "python3 registers.py"}};
    const auto sample = samples.find(challenge.id.front());
    return sample != samples.end() ? QString::fromLatin1(sample->second) : QString();
}

/// Returns the key of the setting at the error's position, or nothing if the error has no position.
std::string settingAt(const scenario::parser::ClusterLine& cluster, const Error& error)
{
    // A program that cannot be found is reported at the beginning of the line.
    std::string key = error.line != 0 ? "command" : "";
    for (const auto& setting : cluster.settings) {
        if (setting.position.line == error.line && setting.position.column <= error.column) {
            key = setting.key;
        }
    }
    return key;
}

} // namespace

QString quotedWithEscapes(const std::string& text)
{
    QString shown;
    for (const char32_t point : q(describe::quoted(text)).toUcs4()) {
        const bool visible = point == U' ' ? !shown.endsWith(QLatin1Char(' '))
                                           : QChar::isPrint(point) && !QChar::isSpace(point);
        shown += visible ? QString::fromUcs4(&point, 1)
                         : QStringLiteral("\\u{%1}").arg(static_cast<uint>(point), 0, 16);
    }
    return shown;
}

ConsentDialog::ConsentDialog(const QString& file, const real::programs::ProgramPlan& plan,
                             QWidget* parent)
    : ConsentDialog(tr("%1 wants to start this program for each of its nodes (%2).")
                        .arg(quotedWithEscapes(file.toStdString()), QString::number(plan.nodes)),
                    describe(plan), parent)
{
}

ConsentDialog::ConsentDialog(const QString& request, const QString& programs, QWidget* parent)
    : QDialog(parent)
{
    setWindowTitle(tr("Start a program?"));
    resize(600, 300);
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(common::theme::Space::medium);
    layout->addWidget(paragraphOf(request, this));
    auto* view = programView(this);
    view->setPlainText(programs);
    layout->addWidget(view);
    layout->addWidget(paragraphOf(tr("The program can do everything that you can do on this "
                                     "computer. Start it only if you trust the file."),
                                  this));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(tr("Start the program"), QDialogButtonBox::AcceptRole)
        ->setAutoDefault(false);
    layout->addWidget(buttons);
    buttons->button(QDialogButtonBox::Cancel)->setDefault(true);
    buttons->button(QDialogButtonBox::Cancel)->setFocus();
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

QString ConsentDialog::describe(const real::programs::ProgramPlan& plan)
{
    QStringList lines{tr("Program: %1").arg(quotedWithEscapes(plan.file)),
                      tr("Folder: %1").arg(quotedWithEscapes(plan.folder))};
    for (std::size_t i = 0; i < plan.arguments.size(); ++i) {
        lines << tr("Argument %1 of %2: %3")
                     .arg(i + 1)
                     .arg(plan.arguments.size())
                     .arg(quotedWithEscapes(plan.arguments[i]));
    }
    return lines.join(QLatin1Char('\n'));
}

ProgramDialog::ProgramDialog(const QString& last, const QString& samples, QWidget* parent,
                             const real::programs::Challenge* challenge)
    : QDialog(parent)
    , m_challenge(challenge)
    , m_watch(new QCheckBox(tr("Run again when the program changes"), this))
    , m_command(new QLineEdit(this))
    , m_folder(new QLineEdit(samples, this))
    , m_workload(new QComboBox(this))
    , m_model(new QComboBox(this))
    , m_nodes(new QSpinBox(this))
    , m_rate(new QSpinBox(this))
    , m_time(new QLineEdit(this))
    , m_latency(new QLineEdit(this))
    , m_seed(new QSpinBox(this))
    , m_found(programView(this))
{
    setWindowTitle(tr("Run my own nodes"));
    setMinimumWidth(600);
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(common::theme::Space::medium);
    if (challenge != nullptr) {
        layout->addLayout(makeTask());
    }
    layout->addWidget(paragraphOf(tr("A node is a program in any language that reads and writes "
                                     "Maelstrom's messages: one JSON object per line."),
                                  this));
    layout->addLayout(makeForm());
    m_found->setFixedHeight(5 * m_found->fontMetrics().lineSpacing());
    layout->addWidget(m_found);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    buttons->addButton(challenge != nullptr ? tr("About the challenges") : tr("Your first node"),
                       QDialogButtonBox::HelpRole);
    m_start = buttons->addButton(tr("Start"), QDialogButtonBox::AcceptRole);
    layout->addWidget(buttons);
    m_start->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::helpRequested, this, &ProgramDialog::helpRequested);
    loadClusterLine(
        QStringLiteral("cluster program command=\"python3 broadcast_once.py\" "
                       "workload=broadcast nodes=5 rate=4 time=2m latency=50ms seed=1"));
    loadClusterLine(last);
    // If the last command was for another challenge, switch to this challenge's sample program. The
    // old sample would not understand the requests.
    if (challenge != nullptr && m_folder->text() == samples
        && !last.contains(QStringLiteral(" challenge=") + QLatin1Char(challenge->id.front()))) {
        m_command->setText(sampleFor(*challenge));
    }
    for (auto* field : {m_command, m_folder, m_time, m_latency}) {
        connect(field, &QLineEdit::textChanged, this, &ProgramDialog::refresh);
    }
    for (auto* field : {m_nodes, m_rate, m_seed}) {
        connect(field, &QSpinBox::valueChanged, this, &ProgramDialog::refresh);
    }
    for (auto* field : {m_workload, m_model}) {
        connect(field, &QComboBox::currentIndexChanged, this, &ProgramDialog::refresh);
    }
    refresh();
}

QLayout* ProgramDialog::makeTask()
{
    const auto translated = [](const std::string& text) {
        return common::run::ProtocolTranslations::text("program", text);
    };
    setWindowTitle(tr("Challenge %1: %2").arg(q(m_challenge->id), translated(m_challenge->title)));
    auto* title = paragraphOf(translated(m_challenge->text), this);
    title->setProperty("kind", "lessonText");
    QStringList targets{tr("Targets:")};
    for (const auto& target : m_challenge->targets) {
        targets << QStringLiteral("• ")
                + translated(real::programs::targetDisplayText(target.text));
    }
    auto* flags =
        paragraphOf(tr("Equivalent Maelstrom options: %1").arg(q(m_challenge->flags)), this);
    flags->setProperty("kind", "small");
    auto* task = new QVBoxLayout;
    task->setSpacing(common::theme::Space::small);
    task->addWidget(title);
    task->addWidget(paragraphOf(targets.join(QLatin1Char('\n')), this));
    task->addWidget(flags);
    return task;
}

QLayout* ProgramDialog::makeForm()
{
    m_command->setObjectName(QStringLiteral("command"));
    m_folder->setObjectName(QStringLiteral("folder"));
    m_command->setAccessibleName(tr("Command"));
    m_command->setToolTip(
        tr("The command runs without a shell. Quote arguments that contain spaces."));
    auto* choose = new QPushButton(tr("Choose a file…"), this);
    choose->setAutoDefault(false);
    setTabOrder(m_command, choose);
    connect(choose, &QPushButton::clicked, this, &ProgramDialog::chooseFile);
    auto* command = new QHBoxLayout;
    command->addWidget(m_command, 1);
    command->addWidget(choose);
    for (const auto& each : modules::loaded<real::programs::Module>().workloadCards()) {
        m_workload->addItem(
            QStringLiteral("%1: %2").arg(
                q(each.name), common::run::ProtocolTranslations::text(each.name, each.text)),
            q(each.name));
    }
    m_workload->setObjectName(QStringLiteral("workload"));
    m_model->setObjectName(QStringLiteral("model"));
    for (const auto* name :
         {"strict-serializable", "strong-session-serializable", "serializable",
          "strong-session-snapshot-isolation", "snapshot-isolation", "repeatable-read",
          "read-atomic", "read-committed", "read-uncommitted"}) {
        m_model->addItem(QString::fromLatin1(name));
    }
    m_nodes->setRange(1, 100);
    m_rate->setRange(0, 1'000'000);
    m_rate->setSpecialValueText(tr("manual requests only"));
    m_seed->setRange(0, std::numeric_limits<int>::max());
    auto* form = new QFormLayout;
    form->setSpacing(common::theme::Space::small);
    form->addRow(tr("Command"), command);
    form->addRow(tr("Folder"), m_folder);
    form->addRow(tr("Workload"), m_workload);
    form->addRow(tr("Consistency model"), m_model);
    form->addRow(tr("Nodes"), m_nodes);
    form->addRow(tr("Requests per second"), m_rate);
    form->addRow(tr("Check after"), m_time);
    form->addRow(tr("Latency"), m_latency);
    form->addRow(tr("Seed"), m_seed);
    form->addRow(QString(), m_watch);
    m_watch->setChecked(true);
    setTabOrder(m_seed, m_watch);
    form->setRowVisible(m_watch, m_challenge != nullptr);
    for (auto* field :
         std::initializer_list<QWidget*>{m_workload, m_nodes, m_rate, m_time, m_latency}) {
        form->setRowVisible(field, m_challenge == nullptr);
    }
    const auto showModel = [this, form] { form->setRowVisible(m_model, hasModel()); };
    connect(m_workload, &QComboBox::currentIndexChanged, this, showModel);
    showModel();
    return form;
}

bool ProgramDialog::hasModel() const
{
    return m_challenge == nullptr
        && m_workload->currentData().toString().startsWith(QLatin1String("txn-"));
}

void ProgramDialog::loadClusterLine(const QString& line)
{
    const auto read = scenario::parser::parseScenario(line.toStdString());
    if (!read) {
        return;
    }
    const std::map<std::string, QLineEdit*> texts{
        {"command", m_command}, {"folder", m_folder}, {"time", m_time}, {"latency", m_latency}};
    const std::map<std::string, QSpinBox*> numbers{
        {"nodes", m_nodes}, {"rate", m_rate}, {"seed", m_seed}};
    for (const auto& setting : read->cluster.settings) {
        const auto value = q(setting.value);
        if (texts.contains(setting.key)) {
            texts.at(setting.key)->setText(value);
        } else if (numbers.contains(setting.key)) {
            numbers.at(setting.key)->setValue(value.toInt());
        } else if (setting.key == "workload") {
            m_workload->setCurrentIndex(m_workload->findData(value));
        } else if (setting.key == "consistencyModels") {
            // The list lacks rare models, aliases and combinations of models.
            if (m_model->findText(value) < 0) {
                m_model->addItem(value);
            }
            m_model->setCurrentText(value);
        }
    }
}

QString ProgramDialog::clusterLine() const
{
    scenario::parser::ClusterLine cluster{"program"};
    cluster.settings = {{"command", m_command->text().toStdString()},
                        {"folder", m_folder->text().toStdString()},
                        {"workload", m_workload->currentData().toString().toStdString()},
                        {"nodes", std::to_string(m_nodes->value())},
                        {"rate", std::to_string(m_rate->value())},
                        {"time", m_time->text().toStdString()},
                        {"latency", m_latency->text().toStdString()},
                        {"seed", std::to_string(m_seed->value())}};
    if (hasModel()) {
        cluster.settings.push_back({"consistencyModels", m_model->currentText().toStdString()});
    }
    if (m_challenge != nullptr) {
        cluster.settings = {cluster.settings[0],
                            cluster.settings[1],
                            {"challenge", m_challenge->id},
                            cluster.settings.back()};
    }
    return q(toText(cluster));
}

void ProgramDialog::chooseFile()
{
    const QFileInfo file(
        QFileDialog::getOpenFileName(this, tr("The node's program"), m_folder->text()));
    if (!file.isFile()) {
        return;
    }
    const QHash<QString, QString> interpreters{
        {"py", "python3 "}, {"js", "node "}, {"rb", "ruby "}, {"jar", "java -jar "}};
    auto word = QStringLiteral("./") + file.fileName();
    if (word.contains(QLatin1Char(' ')) || word.contains(QLatin1Char('\''))) {
        word = QStringLiteral("\"%1\"").arg(word);
    }
    m_folder->setText(file.absolutePath());
    m_command->setText(interpreters.value(file.suffix()) + word);
}

void ProgramDialog::refresh()
{
    const auto read = m_challenge != nullptr && m_command->text().isEmpty()
        ? fail(tr("Type the command of your node, or choose its file.").toStdString())
        : scenario::parser::parseScenario(clusterLine().toStdString());
    const auto plan =
        read ? modules::loaded<real::programs::Module>().planPrograms(*read) : read.error();
    m_plan = plan ? std::optional(*plan) : std::nullopt;
    auto text =
        plan ? ConsentDialog::describe(*plan) : common::run::errorMessage(plan.error(), "program");
    const auto wrongKey = read && !plan ? settingAt(read->cluster, plan.error()) : std::string();
    const std::map<std::string, QWidget*> fields{
        {"command", m_command}, {"folder", m_folder}, {"consistencyModels", m_model},
        {"nodes", m_nodes},     {"rate", m_rate},     {"time", m_time},
        {"latency", m_latency}};
    for (const auto& [key, field] : fields) {
        common::run::setFieldError(*field, key == wrongKey ? std::exchange(text, {}) : QString());
    }
    m_found->setPlainText(text);
    if (isVisible()) {
        common::theme::growToFitContents(*this);
    }
    m_start->setEnabled(plan.has_value());
}

} // namespace lightcone::dialogs::general
