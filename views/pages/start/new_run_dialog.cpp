#include "views/pages/start/new_run_dialog.h"

#include "engine/faults/actions/regions.h"
#include "engine/scenario/parser/bug_settings.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/scenario/parser/new_run_form.h"
#include "views/common/run/editing/setting_label.h"
#include "views/common/run/error_text.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QGridLayout>
#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <limits>
#include <utility>

namespace lightcone::pages::start {

using common::theme::Space;

namespace {

/// Quotes a value that contains spaces, so that the scenario parser reads it as one word.
QString asWord(const QString& value)
{
    auto text = value.trimmed();
    if (!text.contains(QLatin1Char(' ')) || text.startsWith(QLatin1Char('"'))) {
        return text;
    }
    return QLatin1Char('"') + text + QLatin1Char('"');
}

QString protocolOf(const QString& cluster)
{
    return cluster.section(u' ', 1, 1);
}

void translate(ProtocolInfo& protocol)
{
    const auto say = [id = protocol.id.toStdString()](QString& text) {
        text = common::run::ProtocolTranslations::text(id, text.toStdString());
    };
    say(protocol.title);
    for (auto& setting : protocol.settings) {
        const auto english = setting.meaning;
        say(setting.meaning);
        say(setting.allowed);
        setting.label = common::run::settingLabelOf(setting.name, english, setting.meaning);
    }
    std::ranges::stable_sort(protocol.settings, {},
                             [](const auto& each) { return each.label.toCaseFolded(); });
    for (auto& mistake : protocol.injectedBugs) {
        say(mistake.meaning);
    }
    prepareMainFields(protocol);
}

scenario::parser::NewRunDefaults proposalOf(const QString& cluster, const QStringList& omitted)
{
    const auto parsed = scenario::parser::parseScenario(cluster.toStdString());
    auto proposal =
        parsed ? newRunDefaultsFor(parsed->cluster) : scenario::parser::NewRunDefaults{};
    std::erase_if(proposal.parameters,
                  [&](const auto& setting) { return omitted.contains(q(setting.key)); });
    return proposal;
}

QString valueIn(const std::vector<scenario::parser::Setting>& settings, const QString& name,
                const QString& otherwise)
{
    const auto found =
        std::ranges::find(settings, name.toStdString(), &scenario::parser::Setting::key);
    return found != settings.end() ? q(found->value) : otherwise;
}

/// Edits a value with a combo box if the item has a list of choices.
class ChoiceDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const override
    {
        const auto choices = index.data(Qt::UserRole).toStringList();
        if (choices.isEmpty()) {
            return QStyledItemDelegate::createEditor(parent, option, index);
        }
        auto* list = new QComboBox(parent);
        list->addItems(choices);
        connect(list, &QComboBox::activated, this,
                [self = const_cast<ChoiceDelegate*>(this), list] { emit self->commitData(list); });
        return list;
    }

    /// A long value, such as a script, must not push the other settings out of sight.
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option,
                                 const QModelIndex& index) const override
    {
        const auto size = QStyledItemDelegate::sizeHint(option, index);
        return {size.width(), std::min(size.height(), 3 * option.fontMetrics.height())};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override
    {
        QStyledItemDelegate::paint(painter, option, index);
        if (!index.data(Qt::UserRole).toStringList().isEmpty()) {
            painter->drawText(option.rect.adjusted(0, 0, -Space::small, 0),
                              Qt::AlignRight | Qt::AlignVCenter, QStringLiteral("▾"));
        }
    }
};

} // namespace

NewRunDialog::NewRunDialog(std::vector<ProtocolInfo> protocols, QWidget* parent)
    : QDialog(parent)
    , m_protocols(std::move(protocols))
    , m_protocol(new QComboBox(this))
    , m_seed(new QSpinBox(this))
    , m_latency(new QLineEdit(this))
    , m_injectedBug(new QComboBox(this))
    , m_singleMessages(new QRadioButton(tr("&Watch single messages"), this))
    , m_sendsRequest(new QCheckBox(this))
    , m_manual(new QCheckBox(tr("Begin with ma&nual stepping"), this))
    , m_traffic(new QRadioButton(tr("Run under &load"), this))
    , m_rate(new QSpinBox(this))
    , m_settings(new QTableWidget(this))
    , m_needs(new QLabel(this))
    , m_regions(new QComboBox(this))
    , m_timeout(new QLineEdit(this))
    , m_clientDeadline(new QLineEdit(this))
    , m_workloadLabel(new QLabel(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("New run"));
    resize(720, 380);
    for (auto& protocol : m_protocols) {
        translate(protocol);
        m_protocol->addItem(protocol.title, protocol.id);
    }
    makeSettings();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    connect(buttons->addButton(tr("&Defaults"), QDialogButtonBox::ResetRole), &QPushButton::clicked,
            this, [this] {
                m_earlier.removeIf([this](const QString& line) {
                    return protocolOf(line) == m_protocol->currentData();
                });
                m_seed->setValue(1);
                m_latency->clear();
                m_regions->setCurrentIndex(0);
                showProtocol();
            });
    auto* go = buttons->addButton(tr("&Run"), QDialogButtonBox::AcceptRole);
    go->setDefault(true);
    go->setEnabled(!m_protocols.empty());
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::wide);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(Space::section);
    rows->addLayout(columns, 1);
    auto* column = new QVBoxLayout;
    columns->addLayout(column, 2);
    column->setSpacing(Space::medium);
    column->addLayout(makeForm());
    m_needs->setObjectName("needs");
    m_needs->setProperty("kind", "small");
    m_needs->setWordWrap(true);
    column->addWidget(m_needs);
    makeAdvancedFields();
    column->addWidget(m_unfold, 0, Qt::AlignLeft);
    column->addStretch();
    columns->addWidget(m_folded, 3);
    rows->addWidget(buttons);
    connect(m_protocol, &QComboBox::currentIndexChanged, this, &NewRunDialog::showProtocol);
    connect(m_injectedBug, &QComboBox::currentIndexChanged, this, &NewRunDialog::proposeDefaults);
    connect(m_settings, &QTableWidget::itemChanged, this, [this](const QTableWidgetItem* item) {
        m_typed.insert(item->row());
        clearErrors();
        proposeDefaults();
    });
    for (auto* field : {m_latency, m_timeout, m_clientDeadline}) {
        connect(field, &QLineEdit::textEdited, this, &NewRunDialog::clearErrors);
    }
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(go, &QPushButton::clicked, this, [this] {
        // Commit the open cell editor, because a keyboard shortcut leaves the typed value in it.
        m_settings->setCurrentItem(nullptr);
        if (!showFirstError()) {
            emit runRequested(scenario());
        }
    });
    connect(m_regions, &QComboBox::currentIndexChanged, this, &NewRunDialog::proposeDefaults);
    showProtocol();
}

QLayout* NewRunDialog::makeForm()
{
    m_regions->setObjectName(QStringLiteral("regions"));
    for (const auto& each : faults::actions::geographies) {
        m_regions->addItem(common::run::ProtocolTranslations::text({}, std::string(each.title)),
                           q(std::string(each.name)));
        m_regions->setItemData(m_regions->count() - 1, q(std::string(each.regions)),
                               Qt::ToolTipRole);
    }
    m_injectedBug->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_seed->setRange(1, std::numeric_limits<int>::max());
    m_seed->setToolTip(tr("The same seed gives the same run."));
    m_latency->setObjectName(QStringLiteral("latency")); // each field has its setting's name
    m_latency->setPlaceholderText(QStringLiteral("1ms..5ms"));
    m_latency->setToolTip(tr("One-way network latency, such as 5ms or 1ms..5ms"));
    auto* form = m_form = new QFormLayout;
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(tr("&Protocol"), m_protocol);
    form->addRow(tr("Re&gions"), m_regions);
    form->addRow(tr("&Injected bug"), m_injectedBug);
    form->addRow(tr("How to start"), makeStartOptions());
    return form;
}

void NewRunDialog::makeAdvancedFields()
{
    m_unfold = new QToolButton(this);
    m_unfold->setObjectName(QStringLiteral("moreSettings"));
    m_unfold->setProperty("link", true);
    connect(m_unfold, &QToolButton::clicked, this,
            [this] { showAllSettings(m_folded->isHidden()); });
    m_folded = new QWidget(this);
    m_folded->hide();
    auto* rows = new QVBoxLayout(m_folded);
    rows->setContentsMargins(0, 0, 0, 0);
    auto* form = new QFormLayout;
    rows->addLayout(form);
    rows->addWidget(m_settings, 1);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(tr("&Seed"), m_seed);
    form->addRow(tr("&Message delay"), m_latency);
    m_timeout->setObjectName(QStringLiteral("clientTimeout"));
    m_timeout->setToolTip(tr("How long a client waits for one node before it tries the next"));
    form->addRow(tr("Client &timeout"), m_timeout);
    m_clientDeadline->setObjectName(QStringLiteral("clientPatience"));
    form->addRow(tr("Req&uest deadline"), m_clientDeadline);
    QWidget* previous = m_protocol;
    for (auto* next : std::initializer_list<QWidget*>{
             m_regions, m_injectedBug, m_singleMessages, m_manual, m_sendsRequest, m_traffic,
             m_rate, m_unfold, m_seed, m_latency, m_timeout, m_clientDeadline, m_settings}) {
        setTabOrder(std::exchange(previous, next), next);
    }
}

void NewRunDialog::makeSettings()
{
    m_settings->setColumnCount(3);
    m_settings->setHorizontalHeaderLabels({tr("Setting"), tr("Value"), tr("Meaning")});
    m_settings->setAccessibleName(tr("Settings of the protocol"));
    m_settings->verticalHeader()->hide();
    m_settings->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_settings->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_settings->horizontalHeader()->setSectionResizeMode(2, QHeaderView::Stretch);
    m_settings->setEditTriggers(QAbstractItemView::AllEditTriggers);
    m_settings->setTabKeyNavigation(false);
    m_settings->horizontalHeader()->setSectionResizeMode(1, QHeaderView::Interactive);
    m_settings->setColumnWidth(1, 130);
    m_settings->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Interactive);
    m_settings->setColumnWidth(0, 190);
    m_settings->setItemDelegateForColumn(1, new ChoiceDelegate(this));
}

QLayout* NewRunDialog::makeStartOptions()
{
    m_singleMessages->setObjectName(QStringLiteral("singleMessages"));
    m_singleMessages->setToolTip(tr("The run plays slowly, and you send the requests."));
    m_singleMessages->setChecked(true);
    m_sendsRequest->setObjectName(QStringLiteral("firstRequest"));
    m_sendsRequest->setChecked(true);
    m_manual->setObjectName(QStringLiteral("manualStepping"));
    m_manual->setToolTip(
        tr("You choose each message, timer and request, from the first event on."));
    m_traffic->setObjectName(QStringLiteral("underLoad"));
    m_traffic->setToolTip(tr("The run gets as many clients as this rate needs."));
    m_rate->setObjectName(QStringLiteral("rate"));
    m_rate->setRange(1, 1000);
    m_rate->setSuffix(tr(" per second"));
    m_rate->setAccessibleName(tr("Requests per second"));
    m_workloadLabel->setProperty("kind", "small");
    m_workloadLabel->setTextFormat(Qt::PlainText);
    connect(m_traffic, &QRadioButton::toggled, this, &NewRunDialog::proposeDefaults);
    connect(m_manual, &QCheckBox::toggled, this, &NewRunDialog::proposeDefaults);
    connect(m_rate, &QSpinBox::valueChanged, this, [this] { m_hasOwnRate = true; });
    auto* load = new QHBoxLayout;
    load->setSpacing(Space::medium);
    load->addWidget(m_traffic);
    load->addWidget(m_rate);
    load->addStretch(1);
    // The details of each start option are indented below that option.
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(0);
    grid->setColumnMinimumWidth(0, 24);
    grid->setColumnStretch(1, 1);
    grid->addWidget(m_singleMessages, 0, 0, 1, 2);
    grid->addWidget(m_manual, 1, 1);
    grid->addWidget(m_sendsRequest, 2, 1);
    grid->addLayout(load, 3, 0, 1, 2);
    grid->addWidget(m_workloadLabel, 4, 1);
    return grid;
}

void NewRunDialog::selectProtocol(const QString& protocol)
{
    m_protocol->setCurrentIndex(std::max(m_protocol->findData(protocol), 0));
}

void NewRunDialog::showProtocol()
{
    clearErrors();
    const QSignalBlocker quietMistakes(m_injectedBug);
    const QSignalBlocker quietSettings(m_settings);
    const QSignalBlocker quietRegions(m_regions);
    m_timeout->clear();
    m_clientDeadline->clear();
    m_hasOwnRate = false;
    m_typed.clear();
    m_added.clear();
    m_needs->hide();
    m_injectedBug->clear();
    m_injectedBug->addItem(tr("None"), QString());
    m_settings->setRowCount(0);
    if (m_protocols.empty()) {
        return;
    }
    const auto& protocol = currentProtocol();
    for (const auto& mistake : protocol.injectedBugs) {
        m_injectedBug->addItem(tr("%1: %2").arg(mistake.name, mistake.meaning), mistake.name);
        m_injectedBug->setItemData(m_injectedBug->count() - 1, plainTooltip(mistake.meaning),
                                   Qt::ToolTipRole);
    }
    m_injectedBug->setEnabled(!protocol.injectedBugs.empty());
    m_settings->setRowCount(static_cast<int>(protocol.settings.size()));
    int row = 0;
    for (const auto& setting : protocol.settings) {
        auto* name = new QTableWidgetItem(setting.label);
        name->setData(Qt::UserRole, setting.name);
        name->setToolTip(plainTooltip(tr("In a scenario: %1").arg(setting.name)));
        name->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        auto* value = new QTableWidgetItem(setting.value);
        value->setData(Qt::UserRole, setting.choices);
        value->setToolTip(plainTooltip(setting.allowed));
        const auto text = setting.allowed.isEmpty() || !setting.choices.isEmpty()
            ? setting.meaning
            : QStringLiteral("%1 (%2)").arg(setting.meaning, setting.allowed);
        auto* meaning = new QTableWidgetItem(text);
        meaning->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        meaning->setToolTip(plainTooltip(text));
        m_settings->setItem(row, 0, name);
        m_settings->setItem(row, 1, value);
        m_settings->setItem(row, 2, meaning);
        ++row;
    }
    makeMainFields(protocol);

    for (const auto& line : std::as_const(m_earlier)) {
        if (protocolOf(line) == protocol.id) {
            loadClusterLine(line);
        }
    }
    proposeDefaults();
}

void NewRunDialog::loadClusterLine(const QString& cluster)
{
    const auto parsed = scenario::parser::parseScenario(cluster.toStdString());
    for (const auto& setting :
         parsed ? parsed->cluster.settings : std::vector<scenario::parser::Setting>()) {
        const auto value = q(setting.value);
        if (setting.key == "seed") {
            m_seed->setValue(value.toInt());
        } else if (setting.key == faults::actions::geographySetting) {
            m_regions->setCurrentIndex(std::max(m_regions->findData(value), 0));
        } else if (auto* field = findChild<QLineEdit*>(q(setting.key))) {
            field->setText(value);
        } else if (setting.key == "mistake") {
            m_injectedBug->setCurrentIndex(std::max(m_injectedBug->findData(value), 0));
        }
        for (int row = 0; row < m_settings->rowCount(); ++row) {
            if (row == rowOf(q(setting.key))) {
                m_settings->item(row, 1)->setText(value);
                m_typed.insert(row);
            }
        }
    }
}

void NewRunDialog::restoreSettings(const NewRunSettings& remembered)
{
    m_earlier = remembered.clusters;
    (remembered.rate > 0 ? m_traffic : m_singleMessages)->setChecked(true);
    m_sendsRequest->setChecked(remembered.sendsRequest);
    m_manual->setChecked(remembered.startsManually);
    if (!m_earlier.isEmpty()) {
        selectProtocol(protocolOf(m_earlier.front()));
    }
    showProtocol();
    if (remembered.rate > 0) {
        m_rate->setValue(remembered.rate);
    }
}

NewRunSettings NewRunDialog::savedSettings() const
{
    auto clusters = m_earlier;
    clusters.removeIf(
        [this](const QString& line) { return protocolOf(line) == m_protocol->currentData(); });
    clusters.prepend(clusterLine());
    return {clusters, m_traffic->isChecked() ? m_rate->value() : 0, m_sendsRequest->isChecked(),
            m_manual->isChecked()};
}

/// Shows the settings that the chosen injected bug needs, and the settings that the protocol card
/// proposes. Values that the user has typed are kept.
void NewRunDialog::proposeDefaults()
{
    if (m_protocols.empty()) {
        return;
    }
    const auto own = scenario::parser::parseScenario(clusterLine().toStdString());
    const auto added = own ? settingsForBug(own->cluster, scenario::parser::BugSettings::Helpful)
                           : std::vector<scenario::parser::Setting>();
    m_added = q(toText(added));
    const auto& protocol = currentProtocol();
    m_proposed = proposalOfForm();
    auto proposal = proposalOf(clusterLine() + u' ' + m_added + u' ' + m_proposed,
                               hasTraffic() ? QStringList() : protocol.onlyUnderLoad);
    if (const auto ofForm =
            scenario::parser::parseScenario("cluster any " + m_proposed.toStdString())) {
        std::ranges::copy(ofForm->cluster.settings, std::back_inserter(proposal.parameters));
    }
    const QSignalBlocker quiet(m_settings);
    for (int row = 0; row < m_settings->rowCount(); ++row) {
        const auto& setting = protocol.settings[static_cast<std::size_t>(row)];
        if (!m_typed.contains(row)) {
            m_settings->item(row, 1)->setText(valueIn(
                added, setting.name, valueIn(proposal.parameters, setting.name, setting.value)));
        }
    }
    if (const QSignalBlocker quietRate(m_rate); !m_hasOwnRate) {
        m_rate->setValue(static_cast<int>(proposal.rate));
    }
    m_workloadLabel->setText(
        common::run::ProtocolTranslations::text(protocol.id.toStdString(), proposal.description));
    m_workloadLabel->setEnabled(hasTraffic());
    m_rate->setEnabled(hasTraffic());
    m_manual->setEnabled(!hasTraffic());
    m_sendsRequest->setEnabled(!hasTraffic());
    m_sendsRequest->setText(tr("S&end a first request: %1").arg(escapeMnemonics(firstRequest())));
    m_sendsRequest->setVisible(!firstRequest().isEmpty() && !startsManually());
    const auto usual = scenario::parser::Plan().settings;
    for (const auto& [field, time] : {std::pair(m_timeout, usual.clientTimeout),
                                      std::pair(m_clientDeadline, usual.clientPatience)}) {
        const auto text = q(toScenarioText(time));
        field->setPlaceholderText(
            m_traffic->isChecked() ? valueIn(proposal.simulationSettings, field->objectName(), text)
                                   : text);
    }
    QStringList lines;
    if (!added.empty()) {
        lines << tr("Added to trigger this bug: %1").arg(m_added);
    }
    const auto plan = own ? preparePlan(*own, added) : own.error();
    if (const auto why = plan ? whyBugCannotTrigger(**plan) : std::nullopt) {
        lines << common::run::errorMessage(fail(*why), protocol.id.toStdString());
    }
    m_needs->setText(lines.join(u'\n'));
    m_needs->setVisible(!lines.isEmpty());
    refreshMainFields();
}

QString NewRunDialog::scenario() const
{
    const auto proposal =
        proposalOf(clusterLine() + u' ' + m_added + u' ' + m_proposed,
                   hasTraffic() ? QStringList() : currentProtocol().onlyUnderLoad);
    const auto rate = static_cast<std::uint32_t>(m_rate->value());
    QStringList words{clusterLine(false), m_proposed, q(toText(proposal.parameters)), m_added};
    QStringList lines;
    if (m_regions->currentIndex() > 0) {
        lines << QStringLiteral("regions ") + m_regions->currentData().toString();
    }
    if (m_traffic->isChecked()) {
        words << q(toText(proposal.simulationSettings))
              << QStringLiteral("clients=%1").arg(proposal.clientsFor(rate));
        lines << q(proposal.loadLine(rate));
    } else {
        words << QStringLiteral("clients=%1").arg(scenario::parser::clientsForSingleMessages);
        if (m_sendsRequest->isChecked() && !startsManually() && !firstRequest().isEmpty()) {
            lines << QStringLiteral("at %1 request %2")
                         .arg(QLatin1String(scenario::parser::timeOfFirstRequest), firstRequest());
            for (const auto& field : currentProtocol().mainFields) {
                // These lines name specific nodes and shards, which may not exist if the user has
                // changed other settings.
                if (const auto* option = currentOption(field);
                    option != nullptr && typedSettings().size() <= std::ssize(option->values)) {
                    lines << option->afterFirstRequest;
                }
            }
        }
    }
    words.removeAll(QString());
    lines.prepend(words.join(u' '));
    return lines.join(u'\n') + u'\n';
}

bool NewRunDialog::hasTraffic() const
{
    return m_traffic->isChecked();
}

bool NewRunDialog::startsManually() const
{
    return !hasTraffic() && m_manual->isChecked();
}

const ProtocolInfo& NewRunDialog::currentProtocol() const
{
    static const ProtocolInfo none;
    const auto index = m_protocol->currentIndex();
    return index < 0 ? none : m_protocols[static_cast<std::size_t>(index)];
}

QStringList NewRunDialog::typedSettings() const
{
    QStringList settings;
    const auto add = [&settings](const QString& name, const QString& value) {
        if (!value.trimmed().isEmpty()) {
            settings << name + u'=' + asWord(value);
        }
    };
    for (const auto* field : {m_latency, m_timeout, m_clientDeadline}) {
        add(field->objectName(), field->text());
    }
    for (int row = 0; row < m_settings->rowCount(); ++row) {
        if (m_typed.contains(row)) {
            add(m_settings->item(row, 0)->data(Qt::UserRole).toString(),
                m_settings->item(row, 1)->text());
        }
    }
    return settings;
}

QString NewRunDialog::clusterLine(bool withRegions) const
{
    if (m_protocols.empty()) {
        return {};
    }
    const auto& protocol = currentProtocol();
    QStringList words{QStringLiteral("cluster"), protocol.id,
                      QStringLiteral("seed=%1").arg(m_seed->value())};
    const auto add = [&words](const QString& name, const QString& value) {
        words << name + QLatin1Char('=') + asWord(value);
    };
    for (const auto* field : {m_latency, m_timeout, m_clientDeadline}) {
        if (!field->text().trimmed().isEmpty()) {
            add(field->objectName(), field->text());
        }
    }
    if (withRegions && m_regions->currentIndex() > 0) {
        add(q(std::string(faults::actions::geographySetting)), m_regions->currentData().toString());
    }
    if (const auto mistake = m_injectedBug->currentData().toString(); !mistake.isEmpty()) {
        add(QStringLiteral("mistake"), mistake);
    }
    for (int row = 0; row < m_settings->rowCount(); ++row) {
        const auto& setting = protocol.settings[static_cast<std::size_t>(row)];
        const auto value = m_settings->item(row, 1)->text();
        if (m_typed.contains(row) && !value.trimmed().isEmpty()) {
            add(setting.name, value);
        }
    }
    return words.join(QLatin1Char(' '));
}

} // namespace lightcone::pages::start
