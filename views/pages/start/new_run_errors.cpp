// Shows the error of an invalid setting next to its field in the "New run" dialog.

#include "engine/scenario/parser/plan.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/theme/text.h"
#include "views/pages/start/new_run_dialog.h"

#include <QRegularExpression>

namespace lightcone::pages::start {

bool NewRunDialog::showFirstError()
{
    clearErrors();
    const auto protocol = m_protocol->currentData().toString().toStdString();
    const auto showAt = [&](const QString& name, const Error& error) {
        return showError(name, common::run::errorMessage(error, protocol));
    };
    // An unclosed quote or bracket would swallow the later settings, so each setting is first
    // parsed on its own.
    for (const auto& setting : typedSettings()) {
        const auto alone = scenario::parser::parseScenario("cluster any " + setting.toStdString());
        if (!alone) {
            return showAt(setting.section(u'=', 0, 0), alone.error());
        }
    }
    const auto parsed = scenario::parser::parseScenario(scenario().toStdString());
    const auto error = parsed ? common::run::errorOf(preparePlan(*parsed)) : std::nullopt;
    if (!error) {
        return false;
    }
    // An error about a default value has no position, but it begins with the parameter's name.
    auto name = q(error->message).section(QRegularExpression("[:,]"), 0, 0);
    for (const auto& setting : parsed->cluster.settings) {
        if (setting.position.line == error->line && setting.position.column <= error->column) {
            name = q(setting.key);
        }
    }
    return showAt(name, *error);
}

bool NewRunDialog::showError(const QString& name, const QString& message)
{
    QWidget* field = findChild<QWidget*>(QStringLiteral("main.") + name);
    for (auto* each : {m_latency, m_timeout, m_clientDeadline}) {
        field = each->objectName() == name ? each : field;
    }
    const int row = rowOf(name);
    if (field == nullptr && row < 0) {
        return false;
    }
    if (m_folded->isHidden() && (field == nullptr || m_folded->isAncestorOf(field))) {
        showAllSettings(true);
    }
    if (field != nullptr) {
        m_wrongField = field;
        common::run::setFieldError(*field, message);
        field->setFocus();
        return true;
    }
    {
        const QSignalBlocker quiet(m_settings);
        auto* meaning = m_settings->item(row, 2);
        auto bold = m_settings->font();
        bold.setBold(true);
        meaning->setData(Qt::UserRole, meaning->text());
        meaning->setText(QStringLiteral("⚠ ") + message);
        meaning->setFont(bold);
    }
    m_settings->setFocus();
    m_settings->setCurrentCell(row, 1);
    m_settings->scrollToItem(m_settings->item(row, 1));
    return true;
}

void NewRunDialog::clearErrors()
{
    if (auto* field = std::exchange(m_wrongField, nullptr)) {
        common::run::setFieldError(*field, {});
    }
    const QSignalBlocker quiet(m_settings);
    for (int row = 0; row < m_settings->rowCount(); ++row) {
        auto* meaning = m_settings->item(row, 2);
        if (const auto original = meaning->data(Qt::UserRole); original.isValid()) {
            meaning->setText(original.toString());
            meaning->setData(Qt::UserRole, {});
            meaning->setData(Qt::FontRole, {});
        }
    }
}

} // namespace lightcone::pages::start
