#include "views/dialogs/connect/connect_dialog.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/dialog_size.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/form_fields.h"

#include <QDialogButtonBox>
#include <QRegularExpression>
#include <QVBoxLayout>

namespace lightcone::dialogs::connect {

using common::theme::Space;

namespace {

QStringList addressesIn(const QString& text)
{
    static const QRegularExpression between(QStringLiteral("[,;\\s]+"));
    return text.split(between, Qt::SkipEmptyParts);
}

} // namespace

ConnectDialog::ConnectDialog(const common::theme::Theme& /*theme*/, const ConnectionSettings& last,
                             QWidget* parent)
    : QDialog(parent)
    , m_system(new QComboBox(this))
    , m_clusterForm(new QWidget(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Connect to nodes"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(Space::wide, Space::wide, Space::wide, Space::wide);
    column->setSpacing(Space::medium);
    column->addWidget(m_system);
    column->addWidget(m_clusterForm);
    makeClusterForm(last);
    makeWatchForms(last);
    m_error = new QLabel(this);
    m_error->setWordWrap(true);
    m_error->setTextFormat(Qt::PlainText);
    m_error->setProperty("kind", "muted");
    column->addWidget(m_error);
    column->addStretch(1);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_connectButton = buttons->addButton(tr("Co&nnect"), QDialogButtonBox::AcceptRole);
    m_connectButton->setDefault(true);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_connectButton, &QPushButton::clicked, this, &ConnectDialog::requestConnection);
    setMinimumWidth(560);
    for (auto* each : {m_file, m_addresses, m_caCertificate, m_certificate, m_key, m_token}) {
        connect(each, &QLineEdit::textChanged, this, &ConnectDialog::validateInput);
    }
    connect(m_addresses, &QLineEdit::textEdited, this, &ConnectDialog::selectSystemByScheme);
    connect(m_system, &QComboBox::currentIndexChanged, this, [this] {
        validateInput();
        layout()->activate();
        resize(width(), layout()->totalHeightForWidth(width()));
    });
    validateInput();
    m_file->selectAll(); // so that typing replaces the last file name
    (chosenWatch() != nullptr ? static_cast<QWidget*>(chosenWatch()) : m_file)->setFocus();
}

void ConnectDialog::makeClusterForm(const ConnectionSettings& last)
{
    auto& form = *FormFields::makeForm(*m_clusterForm);
    m_file = FormFields::addFileField(form, tr("Cluster &file"),
                                      tr("Clusters (*.toml);;All files (*)"), "file");
    m_file->setPlaceholderText(tr("operator/cluster.toml, created by lightcone-node init"));
    auto* either =
        new QLabel(tr("Without a cluster file, enter the address of a node's control port:"), this);
    either->setProperty("kind", "muted");
    form.addRow(either);
    m_addresses = FormFields::addTextField(form, tr("&Addresses"), QStringLiteral("127.0.0.1:7201"),
                                           "addresses");
    m_caCertificate = FormFields::addPemFileField(form, tr("CA cert&ificate"), "authority");
    m_certificate = FormFields::addPemFileField(form, tr("&Certificate"), "certificate");
    m_key = FormFields::addPemFileField(form, tr("&Key"), "key");
    m_token = FormFields::addTextField(
        form, tr("&Token"), tr("for local nodes without certificates; not saved"), "token");
    m_token->setEchoMode(QLineEdit::Password);
    m_oldest = new QCheckBox(tr("Start with the oldest events that the nodes &retain"), this);
    form.addRow(m_oldest);
    m_file->setText(last.file);
    m_addresses->setText(last.addresses);
    m_caCertificate->setText(last.caCertificate);
    m_certificate->setText(last.certificate);
    m_key->setText(last.key);
    m_oldest->setChecked(last.fromOldest);
}

void ConnectDialog::makeWatchForms(const ConnectionSettings& last)
{
    m_system->setAccessibleName(tr("Protocol or system"));
    m_system->addItem(tr("Lightcone's own nodes"));
    const auto module = modules::load<real::systems::Module>();
    const auto environment = [](const std::string& name) {
        return qEnvironmentVariable(name.c_str()).toStdString();
    };
    for (auto& system : module ? (*module)->watchableSystems(environment)
                               : std::vector<real::systems::WatchableSystem>()) {
        const auto id = q(system.id);
        m_system->addItem(common::run::ProtocolTranslations::text(system.id, system.title), id);
        const auto before = last.watches.find(id);
        auto* form = m_watches.emplace_back(new WatchForm(
            std::move(system), before != last.watches.end() ? before->second : WatchFormSettings(),
            this));
        layout()->addWidget(form);
        connect(form, &WatchForm::changed, this, [this, form] {
            if (form == chosenWatch()) {
                validateInput();
            }
        });
    }
    m_system->setCurrentIndex(std::max(m_system->findData(last.system), 0));
    m_system->setHidden(m_watches.empty());
}

void ConnectDialog::selectSystemByScheme(const QString& addresses)
{
    for (auto* form : m_watches) {
        if (form->adoptAddresses(addresses)) {
            m_addresses->clear();
            m_system->setCurrentIndex(m_system->findData(form->system()));
            form->setFocus();
            return;
        }
    }
}

WatchForm* ConnectDialog::chosenWatch() const
{
    const auto index = static_cast<std::size_t>(m_system->currentIndex());
    return index > 0 ? m_watches.at(index - 1) : nullptr;
}

ConnectionSettings ConnectDialog::connectionSettings() const
{
    ConnectionSettings now;
    if (const auto* watch = chosenWatch()) {
        now.system = watch->system();
        now.watches[now.system] = watch->watchSettings();
        return now;
    }
    return {m_file->text().trimmed(),          m_addresses->text().trimmed(),
            m_caCertificate->text().trimmed(), m_certificate->text().trimmed(),
            m_key->text().trimmed(),           m_oldest->isChecked()};
}

QString ConnectDialog::inputError() const
{
    return firstError().message;
}

InputError ConnectDialog::firstError() const
{
    if (const auto* watch = chosenWatch()) {
        return watch->inputError();
    }
    const auto now = connectionSettings();
    if (!now.file.isEmpty()) {
        return FormFields::missingFileError({m_file});
    }
    const auto addresses = addressesIn(now.addresses);
    if (addresses.isEmpty()) {
        return {tr("Choose a cluster file, or enter the address of a node's control port.")};
    }
    for (const auto& address : addresses) {
        const auto why =
            modules::loaded<real::cluster::Module>().addressError(address.toStdString());
        if (!why.empty()) {
            return {common::run::errorMessage(fail(why)), m_addresses};
        }
    }
    const int given = static_cast<int>(!now.caCertificate.isEmpty())
        + static_cast<int>(!now.certificate.isEmpty()) + static_cast<int>(!now.key.isEmpty());
    if (given != 0 && given != 3) {
        auto* missing = now.certificate.isEmpty() ? m_certificate : m_key;
        return {tr("TLS needs a CA certificate, a certificate and its key. Enter all three."),
                now.caCertificate.isEmpty() ? m_caCertificate : missing};
    }
    return FormFields::missingFileError({m_caCertificate, m_certificate, m_key});
}

void ConnectDialog::validateInput()
{
    m_clusterForm->setHidden(chosenWatch() != nullptr);
    for (auto* form : m_watches) {
        form->setHidden(form != chosenWatch());
    }
    const bool file = !m_file->text().trimmed().isEmpty();
    for (auto* each : {m_addresses, m_caCertificate, m_certificate, m_key, m_token}) {
        each->setEnabled(!file);
    }
    const auto error = firstError();
    for (auto* each : findChildren<QLineEdit*>()) {
        common::run::setFieldError(*each, each == error.field ? error.message : QString());
    }
    m_error->setText(error.field == nullptr ? error.message : QString());
    common::theme::growToFitContents(*this);
    m_connectButton->setEnabled(error.message.isEmpty());
}

real::cluster::ConnectPlan ConnectDialog::plan() const
{
    real::cluster::ConnectPlan plan;
    for (const auto& address : addressesIn(m_addresses->text())) {
        plan.addresses.push_back(address.toStdString());
    }
    plan.caCertificate = m_caCertificate->text().trimmed().toStdString();
    plan.certificate = m_certificate->text().trimmed().toStdString();
    plan.key = m_key->text().trimmed().toStdString();
    plan.token = m_token->text().toStdString();
    return plan;
}

void ConnectDialog::requestConnection()
{
    if (const auto* watch = chosenWatch()) {
        emit watchRequested(watch->plan());
        return;
    }
    auto plan = this->plan();
    if (const auto file = m_file->text().trimmed(); !file.isEmpty()) {
        auto read = modules::loaded<real::cluster::Module>().readConnectPlan(file.toStdString());
        if (!read) {
            common::run::setFieldError(*m_file, common::run::errorText(read.error()));
            common::theme::growToFitContents(*this);
            return;
        }
        plan = std::move(*read);
    }
    plan.fromOldest = m_oldest->isChecked();
    emit connectRequested(plan);
    accept();
}

} // namespace lightcone::dialogs::connect
