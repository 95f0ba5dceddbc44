#include "views/dialogs/connect/watch_form.h"

#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/form_fields.h"

#include <QLabel>

namespace lightcone::dialogs::connect {

namespace {

auto endpointsIn(const std::string& system, const QString& addresses)
{
    return modules::loaded<real::systems::Module>().readEndpoints(system, addresses.toStdString());
}

} // namespace

WatchForm::WatchForm(real::systems::WatchableSystem system, const WatchFormSettings& last,
                     QWidget* parent)
    : QWidget(parent)
    , m_system(std::move(system))
{
    setObjectName(this->system());
    auto& form = *FormFields::makeForm(*this);
    const auto note = [&](const QString& text) {
        auto* label = new QLabel(text, this);
        label->setProperty("kind", "muted");
        label->setWordWrap(true);
        form.addRow(label);
    };
    note(tr("Lightcone only reads the members' status, twice a second. It writes nothing, injects "
            "no faults, and sees neither their messages nor your data."));
    m_addresses =
        FormFields::addTextField(form, tr("&Addresses"), q(m_system.example), "endpoints");
    m_user = FormFields::addTextField(form, tr("Us&er"), {}, "user");
    m_password = FormFields::addTextField(form, tr("&Password"), tr("not saved"), "password");
    // These letters are already used by the other fields and by the Connect button.
    auto mnemonics = QStringLiteral("AEPICKRMN");
    const auto ownField = [&](const real::systems::WatchableSystem::Field& field,
                              const char* name) {
        const auto title = FormFields::mnemonicTitle(m_system.id, field.title, mnemonics);
        auto* edit = FormFields::addTextField(
            form, title, common::run::ProtocolTranslations::text(m_system.id, field.hint), name);
        form.setRowVisible(edit, !field.title.empty());
        return edit;
    };
    m_otherPassword = ownField(m_system.otherPassword, "otherPassword");
    m_group = ownField(m_system.group, "group");
    m_password->setEchoMode(QLineEdit::Password);
    m_otherPassword->setEchoMode(QLineEdit::Password);
    m_caCertificate = FormFields::addPemFileField(form, tr("CA cert&ificate"), "watchAuthority");
    m_caCertificate->setPlaceholderText(tr("for TLS; default: this machine's trusted CAs"));
    m_certificate = FormFields::addPemFileField(form, tr("&Certificate"), "watchCertificate");
    m_key = FormFields::addPemFileField(form, tr("&Key"), "watchKey");
    m_serverName = FormFields::addTextField(form, tr("Se&rver name"),
                                            tr("only if the certificates do not name the hosts"),
                                            "serverName");
    m_finds = new QCheckBox(tr("Also poll discovered &members"), this);
    m_finds->setToolTip(tr("Your password goes only to the addresses above, and to members that "
                           "your CA certificate certifies."));
    form.addRow(m_finds);
    form.setRowVisible(m_finds, m_system.namesMembers);
    if (!m_system.variables.empty()) {
        QStringList names;
        for (const auto& name : m_system.variables) {
            names << q(name);
        }
        note(tr("Filled in from %1.").arg(names.join(QStringLiteral(", "))));
    }
    loadSettings(last);
    setFocusProxy(m_addresses);
    for (auto* each : findChildren<QLineEdit*>()) {
        connect(each, &QLineEdit::textChanged, this, &WatchForm::changed);
    }
}

void WatchForm::loadSettings(const WatchFormSettings& last)
{
    const auto& given = m_system.fromEnvironment;
    // If the environment names a cluster, ignore the saved files and user name, which may belong to
    // another cluster.
    const bool isAnother = !given.addresses.empty();
    const auto fill = [&](QLineEdit* field, const std::string& now, const QString& before) {
        field->setText(now.empty() && !isAnother ? before : q(now));
    };
    fill(m_addresses, given.addresses, last.addresses);
    fill(m_user, given.credentials.user, last.user);
    fill(m_password, given.credentials.password, {});
    fill(m_caCertificate, given.caCertificate, last.caCertificate);
    fill(m_certificate, given.certificate, last.certificate);
    fill(m_key, given.key, last.key);
    fill(m_serverName, given.serverName, last.serverName);
    fill(m_group, given.group, last.group);
    m_finds->setChecked(last.findsMembers);
}

QString WatchForm::system() const
{
    return q(m_system.id);
}

real::systems::WatchPlan WatchForm::plan() const
{
    const auto text = [](const QLineEdit* field) { return field->text().trimmed().toStdString(); };
    real::systems::WatchPlan plan{m_system.id, text(m_addresses), text(m_caCertificate),
                                  text(m_certificate), text(m_key)};
    plan.serverName = text(m_serverName);
    plan.credentials = {text(m_user), m_password->text().toStdString()};
    // Also accept "user:password" in the user field, as etcdctl does.
    if (const auto colon = plan.credentials.user.find(':'); colon != std::string::npos) {
        if (plan.credentials.password.empty()) {
            plan.credentials.password = plan.credentials.user.substr(colon + 1);
        }
        plan.credentials.user.resize(colon);
    }
    plan.otherPassword = m_otherPassword->text().toStdString();
    plan.group = text(m_group);
    plan.findsMembers = m_finds->isChecked();
    return plan;
}

WatchFormSettings WatchForm::watchSettings() const
{
    const auto now = plan();
    auto user = now.credentials.user;
    QStringList addresses;
    if (const auto endpoints = endpointsIn(m_system.id, m_addresses->text())) {
        for (const auto& each : *endpoints) {
            addresses << q(each.displayText);
            user = user.empty() ? each.credentials.user : user;
        }
    }
    return {addresses.join(QStringLiteral(", ")),
            q(user),
            q(now.caCertificate),
            q(now.certificate),
            q(now.key),
            q(now.serverName),
            q(now.group),
            now.findsMembers};
}

InputError WatchForm::inputError() const
{
    const auto now = plan();
    if (now.addresses.empty()) {
        return {tr("Enter the client address of at least one member.")};
    }
    if (const auto endpoints = endpointsIn(m_system.id, m_addresses->text()); !endpoints) {
        return {common::run::errorMessage(endpoints.error(), m_system.id), m_addresses};
    }
    if (now.certificate.empty() != now.key.empty()) {
        return {tr("Enter both the certificate and its key."),
                now.key.empty() ? m_key : m_certificate};
    }
    return FormFields::missingFileError({m_caCertificate, m_certificate, m_key});
}

bool WatchForm::adoptAddresses(const QString& addresses)
{
    const auto endpoints = endpointsIn(m_system.id, addresses);
    const bool fits = endpoints && !endpoints->front().scheme.empty();
    if (fits) {
        m_addresses->setText(addresses);
    }
    return fits;
}

} // namespace lightcone::dialogs::connect
