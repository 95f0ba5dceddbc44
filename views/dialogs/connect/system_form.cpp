#include "views/dialogs/connect/system_form.h"

#include "engine/describe/text.h"
#include "engine/modules/modules.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/run/system_formatter.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/form_fields.h"

#include <QRegularExpression>

#include <algorithm>

namespace lightcone::dialogs::connect {

namespace {

QString joinedNames(const std::vector<std::string>& names, const QString& between)
{
    QStringList all;
    for (const auto& name : names) {
        all << q(name);
    }
    return all.join(between);
}

int endOr(const node::RangeEnd& end, int otherwise)
{
    const auto* number = std::get_if<std::int64_t>(&end);
    return number != nullptr ? static_cast<int>(*number) : otherwise;
}

Result<real::systems::SystemPlan> planOfClusterLine(const QString& line)
{
    const auto read = scenario::parser::parseScenario(line.toStdString() + "\n");
    return read ? modules::loaded<real::systems::Module>().planSystem(*read) : read.error();
}

} // namespace

SystemForm::SystemForm(real::systems::SupportedSystem offer, const QString& last, QWidget* parent)
    : QWidget(parent)
    , m_offer(std::move(offer))
{
    const auto& card = *m_offer.card;
    setObjectName(q(card.id));
    auto& form = *FormFields::makeForm(*this);
    auto mnemonics = QStringLiteral("MS"); // reserved for "More settings" and "Start"
    QStringList others;
    QStringList help;
    for (const auto& parameter : card.parameters) {
        const auto text = common::run::ProtocolTranslations::text(card.id, parameter.text);
        if (!std::ranges::contains(m_offer.counts, parameter.name)) {
            others << q(parameter.name + "=" + describe::toText(parameter.byDefault)).remove(u' ');
            help << others.back() + QStringLiteral(": ") + text;
            continue;
        }
        auto* box = m_counts.emplace_back(new QSpinBox(this));
        box->setObjectName(q(parameter.name));
        box->setRange(endOr(parameter.range.from, 0), endOr(parameter.range.to, 9));
        box->setValue(static_cast<int>(parameter.byDefault.asReal()));
        box->setToolTip(plainTooltip(text));
        form.addRow(FormFields::mnemonicTitle(card.id, parameter.name, mnemonics), box);
    }
    m_more =
        FormFields::addTextField(form, tr("&More settings"), others.mid(0, 2).join(u' '), "more");
    m_more->setToolTip(plainTooltip(help.join(u'\n')));
    loadClusterLine(last);
    for (auto* box : m_counts) {
        connect(box, &QSpinBox::valueChanged, this, &SystemForm::validateInput);
    }
    connect(m_more, &QLineEdit::textChanged, this, &SystemForm::validateInput);
    setEnabled(m_offer.missingPackages.empty());
    validateInput();
}

void SystemForm::loadClusterLine(const QString& line)
{
    const auto beginning = QStringLiteral("cluster %1 ").arg(objectName());
    if (!line.startsWith(beginning)) {
        return;
    }
    auto rest = line.mid(beginning.size());
    for (auto* box : m_counts) {
        const auto found =
            QRegularExpression(QStringLiteral("^%1=(\\d+) ?").arg(box->objectName())).match(rest);
        if (found.hasMatch()) {
            box->setValue(found.captured(1).toInt());
            rest.remove(0, found.capturedLength());
        }
    }
    m_more->setText(rest);
}

QString SystemForm::clusterLine() const
{
    QStringList words{QStringLiteral("cluster"), objectName()};
    for (const auto* box : m_counts) {
        words << QStringLiteral("%1=%2").arg(box->objectName()).arg(box->value());
    }
    words << m_more->text().replace(u'\n', u' ').replace(u'\r', u' ');
    return words.join(u' ').trimmed();
}

QWidget* SystemForm::fieldCausing(const Error& error) const
{
    // Returns true if the error also occurs in a plan that sets only the counts. The `omitted`
    // count keeps its default value.
    const auto reproducesWithout = [&](const QSpinBox* omitted) {
        auto line = QStringLiteral("cluster ") + objectName();
        for (const auto* box : m_counts) {
            if (box != omitted) {
                line += QStringLiteral(" %1=%2").arg(box->objectName()).arg(box->value());
            }
        }
        const auto plan = planOfClusterLine(line);
        return !plan && plan.error().message == error.message;
    };
    if (!reproducesWithout(nullptr)) {
        return m_more;
    }
    // If two counts contradict each other, the later one gets the error.
    const auto found = std::find_if_not(m_counts.rbegin(), m_counts.rend(), reproducesWithout);
    return found != m_counts.rend() ? *found : nullptr;
}

void SystemForm::validateInput()
{
    const auto& card = *m_offer.card;
    const auto plan = planOfClusterLine(clusterLine());
    m_plan = plan ? std::optional(*plan) : std::nullopt;
    const QWidget* wrongField = nullptr;
    QString fieldError;
    if (plan) {
        m_note = tr("This starts %1.").arg(joinedNames(plan->files, QStringLiteral(", "))) + u'\n'
            + common::run::SystemFormatter::cutDescription(m_offer.cutsDropMessages);
    } else if (!m_offer.missingPackages.empty()) {
        m_note = tr("%1 is not installed. On Debian or Ubuntu: sudo apt install %2")
                     .arg(common::run::ProtocolTranslations::text(card.id, card.title),
                          joinedNames(m_offer.missingPackages, QStringLiteral(" ")));
    } else {
        m_note = common::run::errorMessage(plan.error(), card.id);
        wrongField = fieldCausing(plan.error());
        if (wrongField != nullptr) {
            std::swap(fieldError, m_note);
        }
    }
    const auto showError = [&](QWidget& field) {
        common::run::setFieldError(field, &field == wrongField ? fieldError : QString());
    };
    for (auto* box : m_counts) {
        showError(*box);
    }
    showError(*m_more);
    emit changed();
}

} // namespace lightcone::dialogs::connect
